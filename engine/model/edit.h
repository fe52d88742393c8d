/* Editing a cluster as both wizards do it: a change takes along what depends on it.
 * `told` gets one translated sentence a line about what else was changed. */
#ifndef ENGINE_EDIT_H
#define ENGINE_EDIT_H

#include "engine/model/domain.h"
#include "engine/model/fieldguide.h"

/* edit.c */
/* Like field_set(). References follow a new name, and addresses a new subnet. */
int edit_set(struct model *m, const struct field *f, void *object, const char *text,
	     struct str *told, struct err *err);

/* editdomain.c */
/* Gives the domain this mode, and clears the settings of the other modes. For a new domain,
 * `controller` names its first controller; "" keeps the present one, or chooses one. */
void edit_domain_mode(struct model *m, enum domain_mode mode, const char *controller,
		      struct str *told);
const struct node *domain_controller(const struct model *m); /* the first one, or NULL */

/* editnic.c */
/* Replaces the node's NIC at this index, or appends one. The other NICs give up the marks that
 * this one takes. A NIC with both marks is written as `switch`. */
int edit_nic(const struct model *m, struct node *n, size_t index, const struct nic *row,
	     bool manage, bool with_switch, struct err *err);
void edit_nic_remove(struct node *n, size_t index);
bool nic_is_managing(const struct node *n, const struct nic *nic);
/* A new NIC without a name: a network that the node lacks, and the next free address there. */
void nic_propose(const struct model *m, const struct node *n, struct nic *ret);
void nic_address_propose(const struct model *m, const struct node *n, struct nic *nic);
/* Names for the NIC at this index: those in the file that the node does not use otherwise. */
void nic_offers(const struct model *m, const struct node *n, size_t index, struct offers *out);

/* editadd.c. `like` is the index of an object of that section to start from, or -1. */
struct edit_kind {
	const char *title; /* N_() */
	enum section section;
	bool bmc; /* made by bmc_add() */
};
/* What can be added to this cluster; NULL after the last. */
const struct edit_kind *edit_kind(const struct model *m, size_t i);
bool edit_can_add(const struct model *m, enum section s);
void edit_next_name(const struct model *m, enum section s, long like, char ret[NAME_SIZE]);
/* 0, or E_INPUT if the name is taken or not valid. */
int edit_name_check(const struct model *m, enum section s, const char *name, struct err *err);
/* Appends an object with the next free values, and returns it. */
void *edit_add(struct model *m, enum section s, long like, const char *name);
void edit_vm_address_propose(const struct model *m, struct vm *vm);

/* editremove.c */
/* Removes an object of a named section with all that cannot exist without it, and clears the
 * references to them. */
void edit_remove(struct model *m, enum section s, size_t index, struct str *told);
/* The text of the question before that. It changes nothing. */
void edit_remove_preview(const struct model *m, enum section s, size_t index, struct str *out);
/* In a list NODE:PLUG NODE:PLUG, renames a node, or drops it if `to` is NULL. */
bool plugs_rename(struct fence *f, const char *from, const char *to);

#endif

# A boot sector that halts at once. With BUSY defined, it rewrites 96 MiB for ever, with words that are half random.
	.code16
	cli
.ifdef BUSY
	lgdt %cs:table
	mov $1, %ax
	lmsw %ax
	ljmp $8, $flat

	.code32
flat:	mov $16, %ax
	mov %ax, %ds
pass:	mov $16 << 20, %edi
word:	imul $69069, %eax
	inc %eax
	mov %eax, %ebx
	shr $16, %ebx
	mov %ebx, (%edi)
	add $4, %edi
	cmp $112 << 20, %edi
	jb word
	jmp pass

segments:
	.quad 0, 0x00cf9a000000ffff, 0x00cf92000000ffff
table:	.word 23
	.long segments
.endif
halt:	hlt
	jmp halt

	.org 510
	.word 0xaa55

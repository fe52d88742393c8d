# fish asks the program for its verbs and options at the first Tab.
bascule completion fish | source

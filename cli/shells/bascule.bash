# bash asks the program for its verbs and options at the first Tab.
eval "$(bascule completion bash)"

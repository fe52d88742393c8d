# A boot sector that uses one resource, chosen by a symbol: CPU, DISK or MEMORY. With none, it halts.
	.code16
	xor %ax, %ax
	mov %ax, %ds
.ifdef CPU
spin:	mov $8000000, %ecx
1:	dec %ecx
	jnz 1b
	sti
	hlt
	jmp spin
.endif
.ifdef DISK
	# 32 KiB at each tick of the timer
write:	mov $0x4300, %ax
	mov $0x80, %dl
	mov $packet, %si
	int $0x13
	sti
	hlt
	jmp write
packet:	.word 16, 64, 0, 0x1000
	.quad 128
.endif
	cli
.ifdef MEMORY
	# It touches each page of 512 MiB once.
	lgdt table
	mov $1, %ax
	lmsw %ax
	mov $8, %ax
	mov %ax, %ds
	mov $16 << 20, %edi
page:	mov %edi, (%edi)
	add $4096, %edi
	cmp $528 << 20, %edi
	jb page
.endif
halt:	hlt
	jmp halt

segments:
	.quad 0, 0x00cf92000000ffff
table:	.word 15
	.long segments

	.org 510
	.word 0xaa55

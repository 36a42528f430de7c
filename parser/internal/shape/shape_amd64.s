//go:build !purego

#include "textflag.h"

// FILL sets all bytes of a register to one value.
#define FILL(value, reg) \
	MOVQ       $(value*0x0101010101010101), AX; \
	MOVQ       AX, reg;                         \
	PUNPCKLQDQ reg, reg

// WRITE handles the vector at an offset. An addition moves a range of bytes to the top of
// the signed numbers, where one comparison finds it.
#define WRITE(at) \
	MOVOU   (SI)(at*1), X0; \
	MOVO    X0, X1;         \
	MOVO    X0, X2;         \
	PADDB   X8, X1;         \
	PADDB   X9, X2;         \
	PCMPGTB X10, X1;        \
	PCMPGTB X11, X2;        \
	POR     X2, X1;         \
	MOVO    X0, X2;         \
	PXOR    X12, X2;        \
	PAND    X1, X2;         \
	PXOR    X2, X0;         \
	MOVOU   X0, (DI)(at*1)

// func writeSSE2(dst, line *byte, n int)
TEXT ·writeSSE2(SB), NOSPLIT, $0-24
	MOVQ dst+0(FP), DI
	MOVQ line+8(FP), SI
	MOVQ n+16(FP), CX
	FILL(0x46, X8)  // makes 0x7f of '9'
	FILL(0x19, X9)  // makes 0x7f of 'f'
	FILL(0x75, X10) // the ten digits are above this
	FILL(0x79, X11) // the six letters are above this
	FILL(0x30, X12) // '0'
	SUBQ $16, CX
	XORQ BX, BX

next:
	WRITE(BX)
	ADDQ $16, BX
	CMPQ BX, CX
	JLT  next
	WRITE(CX)
	RET

// COMPARE adds the differences of the vectors at an offset to X3.
#define COMPARE(at) \
	MOVOU (SI)(at*1), X0; \
	MOVOU (DI)(at*1), X1; \
	MOVOU (DX)(at*1), X2; \
	PXOR  X1, X0;         \
	PAND  X2, X0;         \
	POR   X0, X3

// func matchesSSE2(line, model, mask *byte, n int) bool
TEXT ·matchesSSE2(SB), NOSPLIT, $0-33
	MOVQ line+0(FP), SI
	MOVQ model+8(FP), DI
	MOVQ mask+16(FP), DX
	MOVQ n+24(FP), CX
	PXOR X3, X3
	SUBQ $16, CX
	XORQ BX, BX

next:
	COMPARE(BX)
	ADDQ $16, BX
	CMPQ BX, CX
	JLT  next
	COMPARE(CX)
	PXOR     X0, X0
	PCMPEQB  X0, X3
	PMOVMSKB X3, AX
	CMPL     AX, $0xffff
	SETEQ    ret+32(FP)
	RET

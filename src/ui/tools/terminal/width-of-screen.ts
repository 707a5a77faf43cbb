import type { IUnicodeVersionProvider } from "@xterm/xterm"
import { characterWidth } from "./width.ts"

/**
 * Gives xterm the same character widths that the line editor uses. In the number that `charProperties` returns, the
 * lowest bit says whether the character joins the previous one, and the bits above it are their combined width.
 */
export const widths: IUnicodeVersionProvider = {
  version: "orrery",
  wcwidth: characterWidth,
  charProperties(codePoint, preceding) {
    const width = characterWidth(codePoint)
    const widthBefore = (preceding >> 1) & 3
    const joins = width === 0 && widthBefore > 0
    return ((joins ? widthBefore : width) << 1) | (joins ? 1 : 0)
  },
}

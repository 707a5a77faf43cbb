import type { Text } from "../../../messages/format.ts"

/** "Step 3 of 8". The last of the `count` parts is the ending, and an introduction has no number. */
export function partName(t: Text, part: number, count: number, hasIntro: boolean): string {
  const unnumbered = hasIntro ? 1 : 0
  if (part < unnumbered) return t("lesson>lab>intro")
  return part === count - 1
    ? t("lesson>debrief>title")
    : t("lesson>step", { number: part + 1 - unnumbered, all: count - 1 - unnumbered })
}

// Characters that text picks up on web pages and in word processors. They look like white space, but are none in YAML.

const spaces = String.raw`\u00a0\u2000-\u200a\u202f\u3000`
const zeroWidth = String.raw`\u200b\u2060`
const [invisible, isZeroWidth] = [new RegExp(`[${spaces}${zeroWidth}]`), new RegExp(`[${zeroWidth}]`)]
/** Where YAML's structure needs white space: in the indentation, among the dashes of lists, and after a colon. */
const structure = new RegExp(`^[- ${spaces}${zeroWidth}]+|:[ ${spaces}${zeroWidth}]+`, "gm")

interface Invisible {
  readonly offset: number
  /** Names the character, and says what to do about it. */
  readonly advice: string
  /** The text with all such characters in its structure corrected. */
  readonly repaired: string
}

/** The first such character in the structure of a text. */
export function findInvisible(text: string): Invisible | undefined {
  const first = invisible.test(text) ? [...text.matchAll(structure)].find(([run]) => invisible.test(run)) : undefined
  if (!first) return undefined
  const offset = first.index + first[0].search(invisible)
  const repair = (run: string): string =>
    run.replaceAll(new RegExp(invisible, "g"), (character) => (isZeroWidth.test(character) ? "" : " "))
  return { offset, advice: adviceOn(text.charAt(offset)), repaired: text.replaceAll(structure, repair) }
}

function adviceOn(character: string): string {
  const code = `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")}`
  if (isZeroWidth.test(character)) return `a zero-width character, ${code}; delete it`
  const name = character === "\u00a0" || character === "\u202f" ? "a no-break space" : "a typographic space"
  return `${name}, ${code}; replace it with a normal space`
}

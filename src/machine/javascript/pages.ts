// An interpreter's memory as immutable data, so that checkpoints share whatever has not changed.

/**
 * Blocks of pages. A page holds its differences from the base memory, which is all zeros beyond its end, or is null if
 * there are none. A block is null if all its pages are.
 *
 * A page is a string of 16-bit words: runs, each an offset, a length and that many words. Differences are much smaller
 * than whole pages, because the garbage collector changes a few words of every object.
 */
export type Pages = readonly (Block | null)[]
type Block = readonly (string | null)[]

/** In 16-bit words. A block is as large as a page of WebAssembly, so memory is a whole number of blocks. */
const pageWords = 512
const blockPages = 64
const blockWords = pageWords * blockPages
/** A run goes on over this many equal words, which take no more room than a new run's offset and length. */
const gapWords = 2

const zeros = new Uint16Array(pageWords)
const runs = new Uint16Array(pageWords + 2)

export const bytesOfPages = (pages: Pages): number => 2 * blockWords * pages.length

/** Copies `memory`, reusing the pages and blocks of `before` that are unchanged. */
export function capture(memory: Uint8Array, base: Uint8Array, before: Pages): Pages {
  const [words, original] = [new Uint16Array(memory.buffer), new Uint16Array(base.buffer)]
  // A large buffer is usually filled with one value, so equal neighbours share their text.
  let last: string | null = null
  function pageAt(start: number, known: string | null): string | null {
    const length = start < original.length ? findRuns(words, start, original, start) : findRuns(words, start, zeros, 0)
    if (length === 0) return null
    if (matchesRuns(known, length)) last = known
    else if (!matchesRuns(last, length))
      last = Reflect.apply(String.fromCharCode, undefined, runs.subarray(0, length)) as string
    return last
  }
  const blocks = Array.from({ length: words.length / blockWords }, (_, index) => {
    const known = before[index] ?? null
    const block = Array.from({ length: blockPages }, (__, page) =>
      pageAt(index * blockWords + page * pageWords, known?.[page] ?? null),
    )
    return block.every((page, at) => page === (known?.[at] ?? null)) ? known : Object.freeze(block)
  })
  return Object.freeze(blocks)
}

/** Writes a page's differences to `runs`, and returns their length. */
function findRuns(words: Uint16Array, start: number, original: Uint16Array, from: number): number {
  let length = 0
  for (let at = 0; at < pageWords; at++) {
    if (words[start + at] === original[from + at]) continue
    let end = at + 1
    for (let i = end; i < pageWords && i <= end + gapWords; i++)
      if (words[start + i] !== original[from + i]) end = i + 1
    runs[length++] = at
    runs[length++] = end - at
    while (at < end) runs[length++] = words[start + at++] as number
  }
  return length
}

function matchesRuns(page: string | null, length: number): boolean {
  if (page?.length !== length) return false
  for (let i = 0; i < length; i++) if (runs[i] !== page.charCodeAt(i)) return false
  return true
}

/** Fills the memory of a new interpreter, which must have the size of the pages. */
export function restore(memory: Uint8Array, base: Uint8Array, pages: Pages): void {
  memory.set(base)
  const words = new Uint16Array(memory.buffer)
  for (const [index, block] of pages.entries())
    for (const [at, page] of block?.entries() ?? [])
      if (page) restorePage(words, index * blockWords + at * pageWords, page)
}

function restorePage(words: Uint16Array, start: number, page: string): void {
  for (let i = 0; i < page.length;) {
    let at = start + page.charCodeAt(i++)
    const end = at + page.charCodeAt(i++)
    while (at < end) words[at++] = page.charCodeAt(i++)
  }
}

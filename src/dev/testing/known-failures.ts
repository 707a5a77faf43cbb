// Lists of cases that are excused from agreeing with Kubernetes. A list must name exactly the cases that fail.
import { readFileSync } from "node:fs"
import { basename } from "node:path"
import { expect, test } from "vitest"

/** Case ids, or the file that lists them. */
type KnownFailures = URL | readonly string[]

/**
 * The case ids in a list, one per line. A `#` line gives the reason for the ids below it. Throws if an id is repeated,
 * or if a reason other than the file's first paragraph has no ids left.
 */
export function parseKnownFailures(text: string): readonly string[] {
  const idsIn = (part: string): string[] => part.split(/\r?\n/).filter((line) => line !== "" && !line.startsWith("#"))
  const [, ...paragraphs] = text.trim().split(/(?:\r?\n){2,}/)
  const unused = paragraphs.find((paragraph) => idsIn(paragraph).length === 0)
  if (unused !== undefined) throw new Error(`a reason has no cases: ${unused}`)
  const ids = idsIn(text)
  const repeated = ids.find((id, i) => ids.indexOf(id) < i)
  if (repeated !== undefined) throw new Error(`a case is listed twice: ${repeated}`)
  return ids
}

export const readKnownFailures = (file: URL): readonly string[] => parseKnownFailures(readFileSync(file, "utf8"))

const idsOf = (known: KnownFailures): readonly string[] => (known instanceof URL ? readKnownFailures(known) : known)

/** Asserts that the ids of the failing cases are those in `known`. */
export function expectKnownFailures(known: KnownFailures, failing: readonly string[]): void {
  const listed = idsOf(known)
  const source = known instanceof URL ? basename(known.pathname) : "the list"
  expect(
    {
      unexpected: failing.filter((id) => !listed.includes(id)),
      stale: listed.filter((id) => !failing.includes(id)),
    },
    `unexpected cases fail; stale ones agree or no longer exist, so remove them from ${source}`,
  ).toEqual({ unexpected: [], stale: [] })
}

/** Defines a test for each case. A known failure's test passes only while its check throws. */
export function testCases(known: KnownFailures, cases: readonly (readonly [id: string, check: () => void])[]): void {
  const listed = idsOf(known)
  for (const [id, check] of cases) {
    if (!listed.includes(id)) test(id, check)
    else
      test(`${id} is a known failure`, () => expect(check, "it agrees now, so remove it from the list").toThrow(Error))
  }
  test("every known failure names a case", () => {
    expect(listed.filter((id) => !cases.some(([each]) => each === id))).toEqual([])
  })
}

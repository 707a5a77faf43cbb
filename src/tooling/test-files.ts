// Finds the test files that a run loads. The first line `// @long` puts a whole file in the long tier.
import { globSync, readFileSync } from "node:fs"
import { parseAst, Visitor } from "vite"
import { currentTier, tierNamed, titlesIn, type Tier } from "./test-tiers.ts"

/** `test`, `it.each(…)`, or a helper such as `testTranscripts`. */
const declaresTest = /^(test|it)($|\.(each|for|skipIf|runIf|concurrent)\b|[A-Z]\w*$)/

/** Whether a file declares a test that no tag of a later tier covers. */
function hasTestIn(tier: Tier, source: string, lang: "ts" | "tsx"): boolean {
  const included = titlesIn(tier)
  if (included.test(source)) return true
  let taggedUntil = 0
  let isFound = false
  new Visitor({
    CallExpression({ callee, arguments: [title], start, end }) {
      if (start < taggedUntil) return
      const name = source.slice(callee.start, callee.end)
      const hasTitle = title?.type === "Literal" || title?.type === "TemplateLiteral"
      // A tag within a placeholder applies only to some cases.
      const text = hasTitle ? source.slice(title.start, title.end).replaceAll(/\$\{.*?\}/g, "") : ""
      if (!included.test(text)) taggedUntil = end
      else if (declaresTest.test(name)) isFound = true
    },
  }).visit(parseAst(source, { lang }))
  return isFound
}

/** Whether a run of the tier needs a file. Loading one whose tests would all be skipped can take seconds. */
function isNeededIn(tier: Tier, path: string): boolean {
  const source = readFileSync(path, "utf8")
  const tag = /^\/\/ @(\w+)\s/.exec(source)?.[1]
  // From the slow tier on, a file always loads, in case a helper declares its tests.
  if (tag === undefined) return tier === "slow" || hasTestIn(tier, source, path.endsWith(".tsx") ? "tsx" : "ts")
  if (tierNamed(tag, path) !== "long")
    throw new Error(`${path} is tagged @${tag} as a whole. Tag the titles of its ${tag} tests instead.`)
  return tier === "long"
}

/** The files that match a glob and that a run of the tier loads. The paths have forward slashes on every system. */
export const filesIn = (tier: Tier, glob: string): string[] =>
  globSync(glob, { exclude: ["e2e/output", "**/node_modules"] })
    .filter((path) => isNeededIn(tier, path))
    .map((path) => path.replaceAll("\\", "/"))

export const testFiles = "{src,e2e}/**/*.{test,spec}.{ts,tsx}"

export const filesWithSlowTests = (glob: string = testFiles): string[] =>
  filesIn("slow", glob).filter((path) => / @slow\b/.test(readFileSync(path, "utf8")))

/** The files that this run loads. `npm test -- --sample` narrows them to a list, which is too long for a command line. */
export function filesToRun(glob: string): string[] {
  const files = filesIn(currentTier, glob)
  const listPath = process.env["ORRERY_TEST_LIST"]
  if (!listPath) return files
  const listed = new Set(readFileSync(listPath, "utf8").split("\n"))
  return files.filter((path) => listed.has(path))
}

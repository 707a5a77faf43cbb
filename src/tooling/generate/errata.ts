// Writes entries.ts and causes.ts in src/world/scenarios/errata/, because the engine cannot read files. Called by
// generate.ts.
import { existsSync, readFileSync } from "node:fs"
import { fileURLToPath } from "node:url"
import { assert } from "../../core/base/assert.ts"
import { record } from "../../core/base/shape/record.ts"
import { causeHeadShape, rankOf } from "../../teaching/practice/incidents/formats.ts"
import { readFields } from "../../teaching/practice/template.ts"
import { culpritsShape, postMortemFields } from "../../world/scenarios/diagnosis.ts"
import { readErrata } from "../archive/errata.ts"
import { readArchive } from "../archive/store.ts"
import { writeIfChanged } from "./write.ts"

const root = fileURLToPath(new URL("../../..", import.meta.url))
const folder = `${root}src/world/scenarios/errata`

export function generateErrata(): void {
  const { lessons: _lessons, ...errata } = readErrata()
  writeIfChanged(
    `${folder}/entries.ts`,
    `// Generated from archive/errata.yaml.
import type { Errata } from "./format.ts"
export const errata: Omit<Errata, "lessons"> = ${JSON.stringify(errata)}
`,
  )
  writeIfChanged(
    `${folder}/causes.ts`,
    `// Generated from lessons/practice/incidents/causes/.
import type { DeclaredCulprit } from "../diagnosis.ts"
type Cause = { title: string; culprits: DeclaredCulprit[]; texts: Record<string, string> }
export const builtinCauses: readonly Cause[] = ${JSON.stringify(releasedCauses())}
`,
  )
}

const postMortemShape = record({ culprits: culpritsShape, ...postMortemFields })

/** The causes of edition 2 under their released titles, in the order in which an incident lists them. */
function releasedCauses(): readonly object[] {
  const released = readArchive("practice").find(({ content }) => content.edition === 2)
  return Object.entries(released?.content.incidents ?? {})
    .filter(([path]) => path.startsWith("causes/"))
    .map(([path, text]) => ({
      path: `lessons/practice/incidents/${path}`,
      ...readFields({ path, text }, causeHeadShape),
    }))
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map(({ path, title }) => {
      assert(existsSync(root + path), `${path} must stay, because released copies of its incidents use it`)
      const { culprits, ...texts } = readFields({ path, text: readFileSync(root + path, "utf8") }, postMortemShape)
      return { title, culprits, texts }
    })
}

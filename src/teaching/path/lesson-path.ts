import { words } from "../diagnosis/phrases.ts"
import type { Gate, Path } from "./contract.ts"
import { upToEnd } from "./tracks.ts"

/** The path of a panel's own gates. Each row has a gate's name, and true, false or the sentence with which it stops. */
export function lessonPath(rows: readonly (readonly (string | boolean)[])[]): Path {
  const gates = rows.map(([label, result]): Gate => {
    const [name, about] = [`lesson:${label}` as const, { gate: String(label) }]
    if (result === true || result === "") return { name, state: "passed", sentences: [words("lesson-passed", about)] }
    return { name, state: "stopped", sentences: [result || words("lesson-stopped", about)] }
  })
  return { tracks: [{ id: "lesson", subject: "lesson", label: "", gates: upToEnd(gates) }] }
}

// Runs `.transcript` files: terminal sessions with their whole output. e2e/cases/README.md describes the format.
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { readTopology } from "../../world/cluster/topology.ts"
import { Session } from "./case-runner.ts"

/** Defines a test for each file in the `transcripts` folder of a directory. */
export function testTranscripts(directory: string): void {
  const folder = join(directory, "transcripts")
  test.each(readdirSync(folder).filter((name) => name.endsWith(".transcript")))("%s", async (name) => {
    const path = join(folder, name)
    await expect(rerun(readFileSync(path, "utf8"))).toMatchFileSnapshot(path)
  })
}

/** A transcript with the output that its commands give now. */
function rerun(transcript: string): string {
  const entries = transcript.replaceAll(/^\|.*\n/gm, "").split(/\n(?!> )/)
  const lines: string[] = []
  let session: Session | undefined
  for (const entry of entries) {
    lines.push(entry)
    if (entry.startsWith("== ")) session = sessionFor(entry)
    else if (entry !== "" && !entry.startsWith("#")) lines.push(...outputOf(entry, session))
  }
  return lines.join("\n")
}

function sessionFor(heading: string): Session {
  const fields = JSON.parse(/\{.*/.exec(heading)?.[0] ?? "{}") as JsonObject
  const topology = readTopology({ nodes: 1, ...fields })
  if ("error" in topology) throw new Error(`${heading}: ${topology.error}`)
  return new Session(topology)
}

function outputOf(entry: string, session: Session | undefined): readonly string[] {
  const [line = "", ...typed] = entry.split("\n> ")
  const [, machine, text] = /^([\w-]+)?\$ (.+)$/.exec(line) ?? []
  if (text === undefined || !session) throw new Error(`expected a command below a heading: ${line}`)
  const output = session.execute({ machine, text, typed, edits: [] })
  return incidental
    .reduce((masked, [pattern, placeholder]) => masked.replaceAll(pattern, placeholder), output)
    .split("\n")
    .filter((each) => each !== "[exit 0]")
    .map((each) => `| ${each}`.trimEnd())
}

/** Values that any change to the engine's timing or random draws would alter. */
const incidental: readonly (readonly [RegExp, string])[] = [
  [/\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b/g, "<uid>"],
  [/\b[\da-f]{12,}\b/g, "<id>"],
  [/(?<=Member|cluster) +<id>/g, " <id>"],
  [/\d\d:\d\d:\d\d(\.\d+)?|\d\d:\d\d(?= UTC)|(?<=\d{4}-\d\d-\d\d-)\d\d-\d\d-\d\d/g, "<time>"],
  [/(?<=is healthy after |took =? ?)[\d.]+[µm]?s/g, "<duration>"],
  [/(\d+ \w+|About a minute|Less than a second|(\d+min )?\d+(ms|s|min)) ago */g, "<age> "],
]

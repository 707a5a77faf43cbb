import { readFileSync } from "node:fs"
import { assert, expect, test } from "vitest"
import { listAt, textAt, valueAt } from "../../src/core/base/json-path.ts"
import type { JsonObject } from "../../src/core/base/json.ts"
import { memoised } from "../../src/core/base/memo.ts"
import { readTopology } from "../../src/world/cluster/topology.ts"
import type { Files, Lesson } from "../../src/teaching/lessons/contract.ts"
import { groupAt, waiting, waits } from "../../src/teaching/lessons/lesson-state.ts"
import { readProgress } from "../../src/teaching/lessons/progress.ts"
import { readLesson } from "../../src/teaching/lessons/read/lesson.ts"
import { realign } from "../../src/teaching/lessons/realign.ts"
import { stepIds } from "../../src/teaching/lessons/step-ids.ts"
import { scriptId, setupId, versionFor } from "../../src/teaching/lessons/versions.ts"
import { readErrata } from "../../src/tooling/archive/errata.ts"
import { lessonsDirectory, readLessonArchive } from "../../src/tooling/archive/lessons.ts"
import { libraryIn } from "../../src/tooling/site/course.ts"
import { recordingNamed, recordings } from "./corpus/files.ts"

const archive = readLessonArchive()
const { courses, bundles } = libraryIn(lessonsDirectory)

function parse(files: Files = {}): Lesson {
  const lesson = readLesson(files)
  assert("steps" in lesson, JSON.stringify(lesson))
  return lesson
}

const released = memoised(
  (id): readonly Lesson[] => (archive.get(id) ?? []).map(({ files }) => parse(files)),
  archive.size,
)
const latest = memoised(
  (id): Lesson =>
    parse(bundles[courses.flatMap(({ lessons }) => lessons).find((each) => each.id === id)?.folder ?? ""]),
  archive.size,
)

const releasedLessons = recordings.filter((name) => /\/lessons\/(?!.*-before-rewind$)/.test(name))

test.each(releasedLessons)(
  "%s resumes at each of its steps, on a text that fits the release's cluster @slow",
  (name) => {
    const recording = JSON.parse(recordingNamed(name).text) as JsonObject
    const [start] = listAt(listAt(recording, "branches")[0], "inputs")
    const script = valueAt(start, ["body", "script"]) as JsonObject
    const id = textAt(script, "lesson")
    const versions = released(id)
    const begun = versions[archive.get(id)?.findIndex(({ release }) => name.startsWith(release)) ?? -1]
    assert(begun, `${id} is archived`)
    expect(begun.script).toEqual(script)
    expect(readTopology(begun.cluster)).toMatchObject(recording["topology"] as JsonObject)

    const steps = stepIds(begun)
    // The progress of 0.1.0 has no fingerprint of the setup.
    const setup = name.startsWith("0.1.0") ? {} : { setup: setupId(begun) }
    const resumed = versionFor({ steps, script: scriptId(begun), ...setup }, latest(id), versions)
    expect(setupId(resumed)).toBe(setupId(begun))
    const positions = begun.steps.flatMap((step, i) => (waits(step) ? [i] : []))
    // In a checklist, only the last requirement waits.
    for (const position of positions.filter((i) => groupAt(begun, i).at(-1) === i)) {
      const past = Object.fromEntries(
        positions.filter((i) => i < groupAt(begun, position)[0]!).map((i) => [i, "done" as const]),
      )
      const { walk } = realign(resumed, {
        steps,
        lasted: {},
        walk: { open: position + 1, past, guesses: {}, values: {} },
      })
      expect(stepIds(resumed)[waiting(resumed, walk) ?? -1]).toBe(steps[position])
    }
  },
)

test.each(["ab32519", "5dc9d231"])("the progress that %s exported continues on the archived texts @slow", (release) => {
  const read = readProgress(readFileSync(new URL(`${release}/orrery-progress.json`, import.meta.url), "utf8"))
  assert("progress" in read)
  const builtin = Object.entries(read.progress.journeys).filter(([id]) => archive.has(id))
  expect(builtin).not.toHaveLength(0)
  for (const [id, record] of builtin) {
    const versions = released(id)
    expect(versionFor(record, latest(id), versions), id).toBe(versions[0])
  }
})

test("the archive does not teach what has been corrected @slow", () => {
  const texts = [...archive.values()].flat().map(({ files }) => files["lesson.md"])
  const corrected = [
    /(kubectl debug|Zonal disks|DNS over TCP|building images): not simulated/,
    /container with tools; Orrery does not simulate/,
    /whose signature every component trusts/,
    /\| `addons` \|/,
    /the history only grows/,
  ]
  expect(corrected.filter((statement) => statement.test(texts.join()))).toEqual([])
})

test("each erratum changes a released text, but none of its steps or goals @slow", () => {
  const example = { lesson: "pods", wrong: "a Pod", right: "one Pod" }
  const original = readLessonArchive([])
  const structure = ({ files }: { files: Files }) => [stepIds(parse(files)), scriptId(parse(files))]
  for (const erratum of [example, ...readErrata().lessons]) {
    const [before = [], after = []] = [original, readLessonArchive([erratum])].map((each) => each.get(erratum.lesson))
    expect(after, erratum.wrong).not.toEqual(before)
    expect(after.map(structure), erratum.wrong).toEqual(before.map(structure))
  }
})

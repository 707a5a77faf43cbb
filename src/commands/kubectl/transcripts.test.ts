import { describe, test } from "vitest"
import { expectKnownFailures } from "../../dev/testing/known-failures.ts"
import { matchesRecording, readTranscripts, Recorded, type Step } from "../../dev/testing/kubectl-transcripts.ts"
import { commands } from "./commands/index.ts"

const failingFile = new URL("transcripts-failing.txt", import.meta.url)

/**
 * Whether this kubectl implements the command of a step (one command recorded from the real kubectl). Other steps are
 * not compared.
 */
const isKnown = ({ command }: Step): boolean => {
  const words = command.split(" ").slice(1)
  return commands.some(({ name, aliases = [] }) =>
    [name, ...aliases].some((each) => words.join(" ").startsWith(`${each} `) || words.join(" ") === each),
  )
}

const transcripts = readTranscripts()
/**
 * A pattern of step IDs, such as `ORRERY_SHOW=describe/`. For matching steps that differ from the recording, both
 * outputs are printed.
 */
const shown = process.env["ORRERY_SHOW"]

/** Replays the transcripts. Returns the IDs of the steps whose output differs from the recording. */
function replay(): { readonly wrong: string[]; readonly compared: number } {
  if (!transcripts) return { wrong: [], compared: 0 }
  const recorded = new Recorded(transcripts)
  const wrong: string[] = []
  let compared = 0
  let scene = ""
  for (const step of transcripts.steps) {
    if (step.scene !== scene) for (const line of transcripts.scenes[step.scene]?.setup ?? []) recorded.run(line)
    scene = step.scene
    if (!isKnown(step)) continue
    compared++
    const actual = recorded.run(step.command, step.stdin)
    if (
      actual.exit === step.exit &&
      matchesRecording(actual.stdout, step.stdout) &&
      matchesRecording(actual.stderr, step.stderr)
    )
      continue
    wrong.push(step.id)
    if (shown && step.id.match(shown))
      console.log(
        `## ${step.id} ${step.command}\n${actual.stdout}ERR ${actual.stderr}exit ${actual.exit}\n---- recorded\n${step.stdout}ERR ${step.stderr}exit ${step.exit}`,
      )
  }
  return { wrong, compared }
}

describe("the recorded commands of kubectl 1.36", () => {
  if (!transcripts)
    test.skip("needs transcripts/kubectl-1.36.json: set ORRERY_SHARED to the folder that holds transcripts/", () => {})
  else
    test("produce identical output, except for those listed with a reason in transcripts-failing.txt @medium", () => {
      const { wrong, compared } = replay()
      console.log(`${compared - wrong.length} of ${compared} recorded commands agree`)
      expectKnownFailures(failingFile, wrong)
    })
})

import type { Input, Saved } from "../../../core/sim/recording.ts"

/** A student's recording as the instructor opens it. */
export function withoutExamMode({ hash: _hash, sitting: _sitting, ...saved }: Saved<string>): Saved<string> {
  const unlocked = (input: Input<string>): Input<string> => {
    if (input.body.type !== "play/start") return input
    const { student: _student, hides: _hides, attempt: _attempt, ...body } = input.body
    return { ...input, body }
  }
  return { ...saved, branches: saved.branches.map((branch) => ({ ...branch, inputs: branch.inputs.map(unlocked) })) }
}

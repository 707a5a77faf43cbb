// Limits "What changed?" to what the learner's level of knowledge allows.
import type { Knowledge } from "../../world/scenarios/knowledge.ts"
import type { Change, ChangesListed } from "../protocol/changes.ts"

/** What the learner's commands have shown, at any time. */
export interface LookedAt {
  /** By key: whether it was printed in full, and not only listed. */
  readonly objects: ReadonlyMap<string, boolean>
  /** The latest output of the commands. */
  readonly printed: string
}

type Listed = Pick<ChangesListed, "changes" | "statuses">

export function knownChanges({ changes, statuses }: Listed, level: Knowledge, lookedAt: LookedAt): Listed {
  if (level === "Everything") return { changes, statuses }
  const isListed = (key: string): boolean => level === "API" || lookedAt.objects.has(key)
  return {
    changes: changes.flatMap((change) => asKnown(change, level, lookedAt) ?? []),
    statuses: statuses.filter(({ key }) => !key.startsWith("hosts/") && isListed(key)),
  }
}

function asKnown(change: Change, level: Knowledge, { objects, printed }: LookedAt): Change | undefined {
  switch (change.type) {
    case "object": {
      if (level === "API" || objects.get(change.key) === true) return change
      // A list shows that an object exists, and its age.
      const { writer: _writer, ...listed } = change
      return objects.has(change.key) && change.verb !== "changed" ? { ...listed, excerpts: [] } : undefined
    }
    // The graphs show each commit's subject.
    case "commit":
      return printed.includes(change.id) && showsChangedLine(printed, change)
        ? change
        : { ...change, excerpts: undefined }
    case "file":
      return showsChangedLine(printed, change) ? change : undefined
    default:
      return change satisfies never
  }
}

/** A shorter line, such as a brace, could come from anywhere. */
const lineLengthMin = 6

const showsChangedLine = (printed: string, { excerpts = [] }: Change): boolean =>
  excerpts
    .flatMap(({ lines }) => lines)
    .some(({ sign, text }) => /[+-]/.test(sign) && text.trim().length >= lineLengthMin && printed.includes(text.trim()))

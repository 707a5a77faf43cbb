// Limits "What changed?" to what the learner's level of knowledge allows.
import type { Knowledge } from "../../world/scenarios/knowledge.ts"
import type { Change, ChangesListed } from "../protocol/changes.ts"

/** What the learner's commands have shown, at any time. */
export interface LookedAt {
  /** By key: whether it was printed in full, and not only listed. */
  readonly objects: ReadonlyMap<string, boolean>
  readonly lines: readonly string[]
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

function asKnown(change: Change, level: Knowledge, { objects, lines }: LookedAt): Change | undefined {
  switch (change.type) {
    case "object": {
      if (level === "API" || objects.get(change.key) === true) return change
      // A list shows that an object exists, and its age.
      const { writer: _writer, ...listed } = change
      return objects.has(change.key) && change.verb !== "changed" ? { ...listed, excerpts: [] } : undefined
    }
    // The graphs show each commit's subject.
    case "commit":
      return lines.some((line) => showsCommit(line, change.id)) ? change : { ...change, excerpts: undefined }
    case "file":
      return lines.some((line) => line.includes(change.path)) ? change : undefined
    default:
      return change satisfies never
  }
}

const showsCommit = (line: string, id: string): boolean =>
  /\bgit\b/.test(line) && (line.includes(id.slice(0, 4)) || /\blog\b.* (-p|--patch)\b/.test(line))

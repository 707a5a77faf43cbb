// Lists a commit once, and not again for each object to which Argo CD applied it.
import type { Change, CommitChange, DiffLine, Excerpt, ObjectChange } from "./contract.ts"

/**
 * An object's change joins a commit only if the commit's visible difference says the same. So a commit that the learner
 * has not read is linked to nothing, and what a chart or a generator derives from a commit is still listed.
 */
export function foldIntoCommits(changes: readonly Change[]): readonly Change[] {
  const commits = changes.filter((change) => change.type === "commit")
  const objects = changes.filter((change) => change.type === "object")
  const sources = new Map<Change, CommitChange | undefined>(
    objects.map((object) => [object, sourceOf(object, commits)]),
  )
  return changes
    .filter((change) => sources.get(change) === undefined)
    .map((change) => {
      const appliedTo = objects
        .filter((each) => sources.get(each) === change)
        .map(({ kind, name }) => `${kind} ${name}`)
      return appliedTo.length > 0 ? { ...change, appliedTo } : change
    })
}

/** The latest commit that explains a change. If commits to other files do too, as for two environments, it is unknown. */
function sourceOf(object: ObjectChange, commits: readonly CommitChange[]): CommitChange | undefined {
  const pathsIn = (commit: CommitChange): readonly string[] =>
    filesNaming(object, commit).map(({ heading }) => `${commit.repository}/${heading}`)
  const candidates = commits.filter((commit) => explains(commit, object))
  const latest = candidates.at(-1)
  const paths = latest ? pathsIn(latest) : []
  return candidates.every((commit) => pathsIn(commit).some((path) => paths.includes(path))) ? latest : undefined
}

const shortName = ({ name }: ObjectChange): string => name.split("/").at(-1) ?? ""

function filesNaming(object: ObjectChange, { excerpts: files = [] }: CommitChange): readonly Excerpt[] {
  const name = shortName(object)
  return files.filter(({ heading, lines }) => heading.includes(name) || lines.some(({ text }) => text.includes(name)))
}

const plain = ({ sign, text }: DiffLine): string => sign + text.replace(/^[\s-]+|["']/g, "")

function explains(commit: CommitChange, object: ObjectChange): boolean {
  const { kind, verb, writer, excerpts } = object
  // A deleted object has no writer.
  if (verb !== "deleted" && !writer?.manager.startsWith("argocd")) return false
  const committed = filesNaming(object, commit).flatMap(({ lines }) =>
    lines.filter(({ sign }) => sign === "+" || sign === "-").map(plain),
  )
  if (verb !== "changed")
    return [`kind: ${kind}`, `name: ${shortName(object)}`].every((text) =>
      committed.includes((verb === "created" ? "+" : "-") + text),
    )
  // The API server adds defaults, so one line of each field is enough. A single value is shown without its key.
  const isCommitted = ({ heading, lines }: Excerpt): boolean => {
    const key = /([^.[\]]+)$|\[([^[]+)\]$/.exec(heading)?.slice(1).join("")
    return lines
      .flatMap((line) => [line, { ...line, text: `${key}: ${line.text}` }])
      .some((line) => committed.includes(plain(line)))
  }
  return excerpts.every(isCommitted)
}

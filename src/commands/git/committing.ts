// Makes commits, for commit, merge and revert.
import { findChanges } from "../../core/git/diff/changes.ts"
import { formatShortStat, formatSummary, statsOf } from "../../core/git/diff/stat.ts"
import { fatal, GitError } from "../../core/git/errors.ts"
import { cleanMessage, subjectOf, withoutComments } from "../../core/git/messages.ts"
import { formatPerson, readCommit, shortId } from "../../core/git/objects.ts"
import { pathsIn, snapshotOf, writeTree } from "../../core/git/snapshots.ts"
import type { Commit, ObjectId, Signature } from "../../core/git/types.ts"
import { asLines, hints, type Session } from "./command.ts"
import { formatDate, parseDate } from "./format/dates.ts"
import { formatLongStatus, statusOf } from "./format/status.ts"
import type { Repository } from "./repository/repository.ts"
import { setEntry, withWorkingFiles } from "./repository/working-tree.ts"
import { addDated } from "../../core/git/drafts.ts"

type Signer = (seconds: number) => Signature

/** The signature at any second, unless a variable sets the date. */
export function signerOf({ env, config }: Session, role: "AUTHOR" | "COMMITTER"): Signer {
  const clean = (text = ""): string =>
    text.replaceAll(/[<>\n]/g, "").replaceAll(/^[\s.,:;"'\\]+|[\s.,:;"'\\]{1,100}$/g, "")
  const name = clean(env[`GIT_${role}_NAME`] ?? config.get("user.name"))
  const email = clean(env[`GIT_${role}_EMAIL`] ?? config.get("user.email"))
  if (name === "") throw fatal(`empty ident name (for <${email}>) not allowed`)
  const date = env[`GIT_${role}_DATE`]
  const given = date ? parseDate(date) : undefined
  return (seconds) => ({ name, email, seconds, zone: "+0000", ...given })
}

/** Opens the editor on a message, with `instructions` as comments below it. */
export function editMessage(session: Session, file: string, message: string, instructions: string): string {
  const { env, config, repository, readsTerminal } = session
  const editor = env["GIT_EDITOR"] || config.get("core.editor") || env["VISUAL"] || env["EDITOR"] || "vi"
  if (["true", ":", "/bin/true"].includes(editor)) return cleanMessage(withoutComments(message))
  if (!readsTerminal)
    throw new GitError(
      `error: There was a problem with the editor '${editor}'.\nPlease supply the message using either -m or -F option.`,
    )
  const comments = instructions.split("\n").map((line) => (/^(\t|$)/.test(line) ? `#${line}` : `# ${line}`))
  return cleanMessage(
    withoutComments(session.edit(editor, `${repository.root}/.git/${file}`, `${message}\n${asLines(comments)}`)),
  )
}

/** Forgets a merge or revert that is in progress. */
export const endOperation = (repository: Repository): void =>
  repository.remove("MERGE_HEAD", "MERGE_MSG", "REVERT_HEAD", "SQUASH_MSG")

export function unmergedError(action: string, ending = "Exiting because of an unresolved conflict."): GitError {
  const advice = hints(
    "Fix them up in the work tree, and then use 'git add/rm <file>'",
    "as appropriate to mark resolution and make a commit.",
  )
  return new GitError(
    `error: ${action} is not possible because you have unmerged files.\n${advice}\nfatal: ${ending}`,
    128,
  )
}

/** Adds a commit to the current branch. */
export function record(
  session: Session,
  content: Pick<Commit, "tree" | "parents" | "message">,
  author: Signer = signerOf(session, "AUTHOR"),
): ObjectId {
  const { repository } = session
  const committer = signerOf(session, "COMMITTER")
  const id = addDated(repository.objects, session.date, (seconds) => ({
    type: "commit",
    ...content,
    author: author(seconds),
    committer: committer(seconds),
  }))
  for (const hook of ["pre-commit", "commit-msg", "post-commit"]) reportHook(session, hook)
  repository.moveHead(id)
  endOperation(repository)
  return id
}

export function reportHook(session: Session, name: string): void {
  if (session.repository.read(`hooks/${name}`) !== undefined)
    session.warn(`warning: hooks are not simulated, so ${name} did not run\n`)
}

export interface CommitRequest {
  readonly message?: string | undefined
  readonly edits: boolean
  /** Files to stage first. With `isPartial`, the commit has no other changes. */
  readonly paths?: readonly string[]
  readonly isPartial?: boolean
  readonly amends?: boolean
  readonly allowsEmpty?: boolean
  readonly author?: Partial<Signature>
  readonly resetsAuthor?: boolean
  readonly showsDate?: boolean
}

const instructions = `Please enter the commit message for your changes. Lines starting
with '#' will be ignored, and an empty message aborts the commit.\n\n`

const emptyAmendAdvice = `You asked to amend the most recent commit, but doing so would make
it empty. You can repeat your command with --allow-empty, or you can
remove the commit entirely with "git reset HEAD^".\n`

/** Returns the exit code. The index changes only if a commit is made. */
export function commitChanges(session: Session, request: CommitRequest): number {
  const { repository } = session
  const { objects, index, head } = repository
  const { paths = [], isPartial, amends } = request
  const unresolved = pathsIn(index.conflicts).filter((path) => !paths.includes(path))
  if (unresolved.length > 0 && !isPartial) {
    session.print(asLines(unresolved, "U\t"))
    throw unmergedError("Committing")
  }
  const amended = amends && head ? readCommit(objects, head) : undefined
  const parents = amended?.parents ?? [head, repository.reference("MERGE_HEAD")].filter((id) => id !== undefined)
  const base = snapshotOf(objects, parents[0])
  const staged = withWorkingFiles(repository, isPartial ? repository.headFiles() : index.files, paths)
  const status = (): string => formatLongStatus(session, statusOf(session, { base, staged }), "commit")
  const tree = writeTree(objects, staged)
  if (!request.allowsEmpty && parents.length < 2 && tree === writeTree(objects, base)) {
    session.print(amended ? status().replace(/.*\n$/, "No changes\n") : status())
    if (amended) session.warn(emptyAmendAdvice)
    return 1
  }
  const draft =
    request.message ?? amended?.message ?? (repository.read("SQUASH_MSG") ?? "") + (repository.read("MERGE_MSG") ?? "")
  const message = request.edits
    ? editMessage(
        session,
        "COMMIT_EDITMSG",
        draft,
        instructions +
          status()
            .replaceAll(/^ {2}\(.*\n/gm, "")
            .trimEnd(),
      )
    : cleanMessage(draft)
  if (message === "") throw new GitError("Aborting commit due to empty commit message.")
  const author = amended && !request.resetsAuthor ? (): Signature => amended.author : signerOf(session, "AUTHOR")
  const id = record(session, { tree, parents, message }, (seconds) => ({ ...author(seconds), ...request.author }))
  for (const path of paths) setEntry(repository, path, staged.get(path))
  session.report(summaryOf(repository, id, { isFirst: !head, showsDate: request.showsDate === true }))
  return 0
}

function summaryOf(
  { objects, branch }: Repository,
  id: ObjectId,
  how: { isFirst: boolean; showsDate: boolean },
): string {
  const { parents, message, author, committer } = readCommit(objects, id)
  const changes =
    parents.length > 1 ? [] : findChanges(objects, snapshotOf(objects, parents[0]), snapshotOf(objects, id))
  return [
    `[${branch ?? "detached HEAD"}${how.isFirst ? " (root-commit)" : ""} ${shortId(id)}] ${subjectOf(message)}\n`,
    formatPerson(author) === formatPerson(committer) ? "" : ` Author: ${formatPerson(author)}\n`,
    how.showsDate ? ` Date: ${formatDate(author)}\n` : "",
    formatShortStat(statsOf(objects, changes)),
    formatSummary(changes),
  ].join("")
}

import { fatal } from "../../../core/git/errors.ts"
import { parsePerson } from "../../../core/git/objects.ts"
import { pathsIn } from "../../../core/git/snapshots.ts"
import type { Signature } from "../../../core/git/types.ts"
import { absolute } from "../../../machine/shell/index.ts"
import { option, quiet, withoutEffect, type Arguments, type Session, type Subcommand } from "../command.ts"
import { commitChanges } from "../committing.ts"
import { parseDate } from "../format/dates.ts"
import { editOptions, wantsEditor } from "../merging.ts"
import { selectKnown } from "../pathspec.ts"
import { trackedPaths } from "../repository/working-tree.ts"

function givenMessage({ files, directory, stdin }: Session, args: Arguments): string | undefined {
  const file = args.value("file")
  if (file === undefined) return args.has("message") ? `${args.values("message").join("\n\n")}\n` : undefined
  if (args.has("message")) throw fatal("options '-m' and '-F' cannot be used together")
  const text = file === "-" ? stdin : files.system.read(absolute(directory, file))
  if (text === undefined) throw fatal(`could not read log file '${file}': No such file or directory`)
  return text
}

function givenAuthor(args: Arguments): Partial<Signature> {
  const [author, date] = [args.value("author"), args.value("date")]
  const person = author === undefined ? {} : parsePerson(author)
  if (!person) throw fatal(`--author '${author}' is not 'Name <email>' and matches no existing author`)
  return { ...person, ...(date && parseDate(date)) }
}

export const commit: Subcommand = {
  name: "commit",
  summary: "Record the staged changes",
  usage: "[<path>...]",
  options: [
    option("message,m", "use this message, without the editor", "message"),
    option("file,F", "read the message from a file", "file"),
    option("all,a", "stage all changes to tracked files first"),
    option("amend", "replace the last commit"),
    option("allow-empty", "commit even if nothing has changed"),
    option("author", "set the author, as 'Name <email>'", "author"),
    option("date", "set the author's date", "date"),
    option("reset-author", "with --amend, become the author"),
    ...editOptions,
    quiet,
    ...withoutEffect("no-verify,n", "no-gpg-sign"),
  ],
  completes: ["paths"],
  run(session, args) {
    const { repository } = session
    const { files, conflicts } = repository.index
    const [amends, isPartial] = [args.has("amend"), args.rest.length > 0]
    const isMerging = repository.reference("MERGE_HEAD") !== undefined
    if (amends && !repository.head) throw fatal("You have nothing to amend.")
    if (amends && isMerging) throw fatal("You are in the middle of a merge -- cannot amend.")
    if (isPartial && args.has("all")) throw fatal(`paths '${args.rest[0]} ...' with -a does not make sense`)
    if (isPartial && isMerging) throw fatal("cannot do a partial commit during a merge.")
    const named = isPartial ? selectKnown(session, args.rest, pathsIn(files, conflicts, repository.headFiles())) : []
    const message = givenMessage(session, args)
    return commitChanges(session, {
      message,
      edits: wantsEditor(args, message === undefined),
      paths: args.has("all") ? trackedPaths(repository) : named,
      isPartial,
      amends,
      allowsEmpty: args.has("allow-empty"),
      author: givenAuthor(args),
      resetsAuthor: args.has("reset-author"),
      showsDate: args.has("date") || (amends && !args.has("reset-author")),
    })
  },
}

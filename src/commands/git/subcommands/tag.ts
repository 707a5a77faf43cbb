import { fatal } from "../../../core/git/errors.ts"
import { cleanMessage, subjectOf, withoutComments } from "../../../core/git/messages.ts"
import { readObject, shortId } from "../../../core/git/objects.ts"
import { isValidName, shortName, tagPrefix } from "../../../core/git/references.ts"
import type { ObjectId } from "../../../core/git/types.ts"
import { matches } from "../../../machine/shell/patterns.ts"
import { option, type Arguments, type Session, type Subcommand } from "../command.ts"
import { editMessage, signerOf } from "../committing.ts"
import { findObject } from "../revisions.ts"
import { addDated } from "../../../core/git/drafts.ts"

function list(session: Session, args: Arguments): void {
  const { repository } = session
  for (const [reference, id] of repository.references(tagPrefix)) {
    const name = shortName(reference)
    if (args.rest.length > 0 && !args.rest.some((pattern) => matches(pattern, name))) continue
    const object = readObject(repository.objects, id)
    session.print(
      args.has("n") && "message" in object ? `${name.padEnd(15)} ${subjectOf(object.message)}\n` : `${name}\n`,
    )
  }
}

function remove(session: Session, name: string): number {
  const id = session.repository.reference(tagPrefix + name)
  if (!id) {
    session.warn(`error: tag '${name}' not found.\n`)
    return 1
  }
  session.repository.remove(tagPrefix + name)
  session.print(`Deleted tag '${name}' (was ${shortId(id)})\n`)
  return 0
}

function annotate(session: Session, args: Arguments, name: string, target: ObjectId): ObjectId {
  const { objects } = session.repository
  const instructions = `\nWrite a message for tag:\n  ${name}\nLines starting with '#' will be ignored.`
  const message = args.has("message")
    ? cleanMessage(withoutComments(args.values("message").join("\n\n")))
    : editMessage(session, "TAG_EDITMSG", "", instructions)
  if (message === "" && !args.has("message")) throw fatal("no tag message?")
  const tagger = signerOf(session, "COMMITTER")
  const content = { type: "tag", target, targetType: readObject(objects, target).type, name } as const
  return addDated(objects, session.date, (seconds) => ({ ...content, tagger: tagger(seconds), message }))
}

export const tag: Subcommand = {
  name: "tag",
  summary: "List, create or delete tags",
  usage: "[<name> [<revision>]]",
  options: [
    option("annotate,a", "record an author, a date and a message"),
    option("message,m", "annotate with this message", "message"),
    option("force,f", "replace an existing tag"),
    option("delete,d", "delete tags"),
    option("list,l", "list the tags that match patterns"),
    option("n", "list tags with their messages"),
  ],
  completes: ["revisions"],
  run(session, args) {
    const { repository } = session
    const [name, revision = "HEAD", extra] = args.rest
    if (args.has("delete")) return args.rest.reduce((code, each) => remove(session, each) || code, 0)
    if (args.has("list") || args.has("n") || name === undefined) return list(session, args)
    if (extra !== undefined) throw fatal("too many arguments")
    const target = findObject(session, revision)
    if (!target) throw fatal(`Failed to resolve '${revision}' as a valid ref.`)
    if (!isValidName(name)) throw fatal(`'${name}' is not a valid tag name.`)
    const previous = repository.reference(tagPrefix + name)
    if (!args.has("force") && previous) throw fatal(`tag '${name}' already exists`)
    const id = args.has("annotate") || args.has("message") ? annotate(session, args, name, target) : target
    repository.setReference(tagPrefix + name, id)
    if (previous && previous !== id) session.print(`Updated tag '${name}' (was ${shortId(previous)})\n`)
    return 0
  },
}

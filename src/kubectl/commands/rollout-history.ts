import { print, type Run } from "../../command-kit/asks.ts"
import { filenameFlags, outputFlag, selectorFlag, type Call, type Command } from "../command.ts"
import { templateLines } from "../describe/pod-template.ts"
import { compiledIn } from "../discovery.ts"
import { eachSubject, type Subject } from "../each.ts"
import { refuse, type Trouble } from "../../command-kit/errors.ts"
import { report, shownName } from "../output.ts"
import { describeStyle, tabulate } from "../../command-kit/tabwriter.ts"
import { keepsRevisions, noVisitor, revisionsOf, type Revision } from "../revisions.ts"
import { asTyped } from "../typed.ts"

/** `kubectl rollout history`: lists the revisions of a workload, or prints the template of one revision. */
export const rolloutHistory: Command = {
  name: "rollout history",
  flags: [...filenameFlags, selectorFlag, outputFlag, { name: "revision", type: "whole" }],
  *run(call) {
    if (call.args.length === 0 && !call.flags.given("filename")) throw refuse("required resource not specified")
    const revision = call.flags.whole("revision", 0)
    if (revision < 0) throw refuse(`revision must be a positive integer: ${revision}`)
    yield* eachSubject(call, call.args, (subject) => history(call, subject, revision), "all of a kind")
  },
}

function* history(call: Call, subject: Subject, wanted: number): Run<Trouble | undefined> {
  const { kind, name } = subject
  if (!keepsRevisions(kind)) return { type: "text", message: `error retrieving history for ${noVisitor(kind)}` }
  const revisions = yield* revisionsOf(call, subject)
  if (call.flags.text("output") !== "") return yield* showKept(call, revisions, wanted)
  const shown = `${shownName(kind, name)} ${wanted === 0 ? "" : `with revision #${wanted}`}`
  if (revisions.length === 0) yield* print(`${shown}\nNo rollout history found.\n`)
  else if (wanted === 0)
    yield* print(
      `${shown}\n${tabulate(["REVISION\tCHANGE-CAUSE", ...revisions.map(({ number, changeCause }) => `${number}\t${changeCause || "<none>"}`)], describeStyle)}\n`,
    )
  else {
    const revision = revisions.find(({ number }) => number === wanted)
    if (!revision) return { type: "text", message: "unable to find the specified revision" }
    yield* print(
      `${shown}\n${templateLines(revision.template)
        .map((line) => `${line}\n`)
        .join("")}\n`,
    )
  }
  return undefined
}

/** With `-o`, prints the objects that store the revisions. */
function* showKept(call: Call, revisions: readonly Revision[], wanted: number): Run<Trouble | undefined> {
  const shown = wanted === 0 ? revisions : revisions.filter(({ number }) => number === wanted)
  if (wanted !== 0 && shown.length === 0) return { type: "text", message: "unable to find the specified revision" }
  for (const { object } of shown) {
    const kind = compiledIn("apps/v1", object["kind"] as string)
    yield* report(call, kind, asTyped(kind, object), "", "none", "of the type")
  }
  return undefined
}

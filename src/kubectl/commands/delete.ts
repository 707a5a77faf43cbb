import { micros } from "../../base/time.ts"
import { complain, print, type Run } from "../../command-kit/asks.ts"
import { isMissing } from "../client.ts"
import { allFlag, dryRunFlag, filenameFlags, outputFlag, selectorFlag, type Call, type Command } from "../command.ts"
import { CommandError, refuse, type Trouble } from "../../command-kit/errors.ts"
import { readManifests, tell } from "../manifests.ts"
import { dryRunOf } from "../output.ts"
import { propagationOf, remove, waitForRemoval, type Doomed, type Removal } from "../removal.ts"
import { chosen, selects, type Target } from "../targets.ts"

/** `kubectl delete`: deletes objects by name, selector or manifest, and waits until they are gone. */
export const deleteCommand: Command = {
  name: "delete",
  flags: [
    ...filenameFlags,
    selectorFlag,
    outputFlag,
    dryRunFlag,
    allFlag,
    { name: "field-selector", type: "text" },
    { name: "all-namespaces", short: "A", type: "bool" },
    { name: "cascade", type: "text", lone: "background" },
    { name: "force", type: "bool" },
    { name: "grace-period", type: "whole" },
    { name: "ignore-not-found", type: "bool" },
    { name: "now", type: "bool" },
    { name: "timeout", type: "duration" },
    { name: "wait", type: "bool" },
  ],
  *run(call) {
    const settings = settingsOf(call)
    if (settings.warning !== "") yield* complain(`Warning: ${settings.warning}\n`)
    const { targets, troubles } = yield* targetsOf(call)
    const gone: { readonly target: Target; readonly uid: string | undefined }[] = []
    const all: Trouble[] = [...troubles]
    for (const target of targets) {
      const result = yield* remove(call, target, settings)
      const failed = typeof result === "object" && "trouble" in result ? result.trouble : undefined
      yield* tell(target.document, failed ?? null)
      if (!failed) gone.push({ target, uid: (result as { uid?: string }).uid })
      else if (!(settings.ignoreNotFound && isMissing(failed))) all.push(failed)
    }
    if (all.length > 0) throw new CommandError(all)
    if (targets.length === 0) return yield* print("No resources found\n")
    if (gone.length === 0) return
    if (!call.flags.bool("wait", true) || settings.dryRun !== "none") return
    yield* waitForRemoval(call, call.flags.duration("timeout", micros(0)), gone)
  },
}

interface Settings extends Removal {
  readonly ignoreNotFound: boolean
  readonly warning: string
}

function settingsOf(call: Call): Settings {
  const { flags } = call
  const output = flags.text("output")
  if (output !== "" && output !== "name")
    throw refuse(`unexpected -o output mode: ${output}. We only support '-o name'`)
  const force = flags.bool("force")
  const said = flags.whole("grace-period", -1)
  if (flags.bool("now") && said !== -1) throw refuse("--now and --grace-period cannot be specified together")
  if (flags.bool("all") && (flags.text("selector") !== "" || flags.text("field-selector") !== ""))
    throw refuse("setting 'all' parameter but found a non empty selector. ")
  if (force && said > 0) throw refuse("--force and --grace-period greater than 0 cannot be specified together")
  // A grace period of zero without --force becomes one second, to prevent accidental data loss.
  const gracePeriod = flags.bool("now") || (said === 0 && !force) ? 1 : force && said < 0 ? 0 : said
  const warning =
    force && gracePeriod === 0
      ? "Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely."
      : ""
  return {
    dryRun: dryRunOf(call),
    gracePeriod,
    propagation: propagationOf(flags.text("cascade", "background")),
    ignoreNotFound: flags.bool("ignore-not-found", selects(call)),
    warning,
  }
}

function* targetsOf(call: Call): Run<{ readonly targets: readonly Doomed[]; readonly troubles: readonly Trouble[] }> {
  const everywhere = call.flags.bool("all-namespaces")
  if (!call.flags.given("filename")) {
    const found = yield* chosen(everywhere ? { ...call, namespace: "" } : call, call.args)
    return { targets: found.map((target) => ({ ...target, source: "", document: undefined })), troubles: [] }
  }
  if (call.args.length > 0)
    throw refuse("when paths, URLs, or stdin is provided as input, you may not specify a resource by arguments as well")
  const { manifests, troubles } = yield* readManifests(call)
  return { targets: manifests, troubles }
}

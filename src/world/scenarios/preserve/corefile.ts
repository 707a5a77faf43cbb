// What kubeadm's Corefile has, and no task that edits it needs to remove.
import { textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { harmIf, type Harm } from "./change.ts"

const plugins = "errors health ready kubernetes prometheus forward cache loop reload loadbalance".split(" ")

/** The options without which a name no longer resolves. The others only tune a plugin. */
const options = ["pods", "fallthrough"]

/** What must follow a directive. A `forward` for one domain does not replace the one for all names. */
const endings: Readonly<Record<string, string>> = {
  forward: String.raw`\s+\.\s`,
  pods: String.raw`\s+(insecure|verified)`,
}

export function corefileHarms(old: JsonObject, now: JsonObject): readonly Harm[] {
  const [was, is] = [textAt(old, "data", "Corefile"), textAt(now, "data", "Corefile")]
  const lost = (what: string, directives: readonly string[]): readonly Harm[] =>
    directives.flatMap((name) => {
      const line = new RegExp(String.raw`^\s*${name}${endings[name] ?? String.raw`\b`}`, "m")
      return harmIf(line.test(was) && !line.test(is), "plugins", `has lost the CoreDNS ${what} ${name}`, name)
    })
  // Only a server that answers for all reverse names has to pass on those of other addresses.
  const needed = options.filter((name) => name !== "fallthrough" || /\sin-addr\.arpa/.test(is))
  return [...lost("plugin", plugins), ...lost("option", needed)]
}

import type { PathView } from "../../../worker/protocol/traffic.ts"
import { setSelection } from "../../view-state/settings.ts"

/** Links to the NetworkPolicies that isolate the Pod at which a request was dropped. */
export function PolicyLinks({ drop }: { readonly drop: NonNullable<PathView["drop"]> }) {
  const [namespace] = drop.pod.split("/")
  return drop.policies.map((name) => (
    <button
      key={name}
      type="button"
      className="text-accent hover:underline"
      onClick={() => setSelection(`networkpolicies/${namespace}/${name}`)}
    >
      {name}
    </button>
  ))
}

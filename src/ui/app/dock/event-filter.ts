import type { EventLogLine } from "../../../worker/protocol/protocol.ts"

/**
 * Whether the event log shows a line. The user's own actions always show, and so do leader elections: their Leases are
 * in kube-system, but the diagram always draws the control plane.
 */
export function isShown(
  { subject, tone }: Pick<EventLogLine, "subject" | "tone">,
  hiddenNamespaces: readonly string[],
): boolean {
  const [plural, namespace = "", name] = subject.split("/")
  const isNamespaced = name !== undefined || plural === "namespaces"
  return tone === "learner" || plural === "leases" || !isNamespaced || !hiddenNamespaces.includes(namespace)
}

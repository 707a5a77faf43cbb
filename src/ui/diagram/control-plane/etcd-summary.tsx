import type { ControlPlaneView, EtcdView } from "../../../protocol/diagram.ts"
import { useText } from "../../text.ts"
import { Status } from "../surface/card.tsx"

/** The line under the members while etcd has quorum. A split brain has quorum too, but is not healthy. */
export function EtcdSummary({ etcd, members }: { readonly etcd: EtcdView } & Pick<ControlPlaneView, "members">) {
  const t = useText()
  const clusters = new Set(members.filter(({ role }) => role === "leader").map(({ cluster }) => cluster)).size
  return (
    <Status look={clusters > 1 ? "failed" : "ready"} className="mt-3.5 justify-center">
      {clusters > 1 ? t("views>etcd>split", { clusters }) : t("views>etcd>healthy", { ...etcd, count: etcd.size })}
    </Status>
  )
}

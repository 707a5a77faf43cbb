import type { ReactNode } from "react"
import { useText } from "../../../widgets/text.ts"
import { useScene } from "../scene.ts"

export function EtcdRevision(): ReactNode {
  const t = useText()
  const revision = useScene(({ diagram }) => diagram.etcd?.revision ?? 0)
  return t("views>activity>revision", { revision })
}

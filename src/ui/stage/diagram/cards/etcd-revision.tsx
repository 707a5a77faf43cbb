import type { ReactNode } from "react"
import { useScene } from "../scene.ts"

/** A text with etcd's current revision in place of its number. */
export function EtcdRevision({ text }: { readonly text: string }): ReactNode {
  const revision = useScene(({ diagram }) => diagram.etcd?.revision ?? 0)
  return text.replace(/\d+/, String(revision))
}

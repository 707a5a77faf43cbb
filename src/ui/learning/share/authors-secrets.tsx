// A lesson, scenario or figure is shared whole, because its goals may check a Secret.
import { useEffect, useState, type ReactNode } from "react"
import { listSecrets } from "../../cluster/engine/connection.ts"
import { ShareWarning } from "./share-panel.tsx"
import { shareText } from "./share-text.ts"

const namesMax = 4

export function listOf(names: readonly string[]): string {
  const shown = names.slice(0, namesMax).join(", ")
  return names.length > namesMax ? shareText("secrets>more", { names: shown, count: names.length - namesMax }) : shown
}

export function AuthorsSecrets({ names }: { readonly names: readonly string[] }): ReactNode {
  if (names.length === 0) return null
  return (
    <ShareWarning testId="share-authors-secrets">{shareText("secrets>authors", { names: listOf(names) })}</ShareWarning>
  )
}

/** `text` has an author's files, as documents of YAML. */
export function SecretsOfFiles({ text }: { readonly text: string }): ReactNode {
  const [listed, setListed] = useState<{ readonly text: string; readonly names: readonly string[] }>()
  useEffect(() => void listSecrets([text]).then((names = []) => setListed({ text, names })), [text])
  return <AuthorsSecrets names={listed?.text === text ? listed.names : []} />
}

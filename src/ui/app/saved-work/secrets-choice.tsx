import type { ReactNode } from "react"
import { useStore } from "zustand"
import type { FilteredSecrets } from "../../../worker/protocol/sharing.ts"
import { chooseForLink, sharing } from "../../cluster/sharing/sharing.ts"
import { AuthorsSecrets, listOf } from "../../learning/share/authors-secrets.tsx"
import { ShareWarning } from "../../learning/share/share-panel.tsx"
import { shareText } from "../../learning/share/share-text.ts"

/** Says what the secret filter has done to a cluster's link and file, and lets the user include the values. */
export function SecretsChoice(): ReactNode {
  const secrets = useStore(sharing, (state) => state.secrets)
  const keepsSecrets = useStore(sharing, ({ choices }) => choices.keepsSecrets)
  if (!secrets) return null
  const warning = keepsSecrets ? undefined : warningAbout(secrets)
  const hasReplaced = secrets.replaced.length > 0
  return (
    <div className="grid gap-1.5 empty:hidden" data-testid="share-secrets">
      {hasReplaced && (
        <p className="wrap-anywhere">
          {shareText(keepsSecrets ? "secrets>included" : "secrets>replaced", { names: listOf(secrets.replaced) })}
        </p>
      )}
      {warning !== undefined && <ShareWarning testId="share-differs">{warning}</ShareWarning>}
      {hasReplaced && (
        <label className="flex items-center gap-2">
          <input
            type="checkbox"
            className="accent-accent"
            checked={keepsSecrets}
            onChange={() => chooseForLink({ keepsSecrets: !keepsSecrets })}
          />
          {shareText("secrets>include")}
        </label>
      )}
      <AuthorsSecrets names={secrets.authors} />
    </div>
  )
}

function warningAbout({ differences }: FilteredSecrets): string | undefined {
  if (!differences) return shareText("secrets>unchecked")
  const [first] = differences
  return first && shareText("secrets>differs", { ...first })
}

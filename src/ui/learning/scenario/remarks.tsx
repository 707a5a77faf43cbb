import type { ReactNode } from "react"
import { useText } from "../../widgets/text.ts"

/** Changes that a task did not ask for, and that cost no points. */
export function Remarks({ remarks = [] }: { readonly remarks: readonly string[] | undefined }): ReactNode {
  const t = useText()
  if (remarks.length === 0) return null
  return (
    <div className="text-small text-muted" data-testid="remarks">
      <p className="font-semibold">{t("scenario>goals>remarks")}</p>
      <ul className="ml-4.5 list-disc wrap-anywhere">
        {remarks.map((remark) => (
          <li key={remark}>{remark}</li>
        ))}
      </ul>
    </div>
  )
}

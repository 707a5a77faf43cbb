import type { ReactNode } from "react"
import { t } from "./text.ts"

export const SharedNotice = (): ReactNode => (
  <section aria-label={t("shared>title")} className="grid gap-1.5 rounded-lg border border-line bg-canvas p-3">
    <h3 className="font-semibold">{t("shared>title")}</h3>
    <ul className="grid list-disc gap-1 pl-5">
      <li>{t("shared>place")}</li>
      <li>{t("shared>work")}</li>
    </ul>
    <p className="text-muted">{t("shared>not")}</p>
  </section>
)

import { useRef, useState, type ReactNode } from "react"
import { readText } from "../../../core/base/decode-text.ts"
import { dateText } from "../../cluster/saving/label.ts"
import { usePersistence } from "../../cluster/saving/persistence.ts"
import { downloadText } from "../../platform/download.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { useText } from "../../widgets/text.ts"
import { HandIn } from "../../learning/home/hand-in.tsx"
import { unreadableProgress } from "../../learning/course/progress.ts"
import { FileInput } from "../../widgets/file-input.tsx"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { downloadBackup, restoreBackup } from "./open-file.ts"

/** Moves all work to another browser, as a backup. */
export function ProgressTransfer(): ReactNode {
  const t = useText()
  const file = useRef<HTMLInputElement>(null)
  const { isEvictable, backedUpAt } = usePersistence()
  const [unreadable] = useState(unreadableProgress)
  return (
    <section className="grid gap-1.5 text-small text-muted">
      <h2 className="text-body font-semibold text-text">{t("course>yourProgress")}</h2>
      <p>{t("savedWork>moving")}</p>
      {isEvictable && (
        <p data-testid="last-backup">
          {t("savedWork>evictable")}{" "}
          {backedUpAt > 0 ? t("savedWork>lastBackup", { date: dateText(backedUpAt) }) : t("savedWork>noBackup")}
        </p>
      )}
      <ButtonRow>
        <Button className="-ml-2" onClick={() => void downloadBackup()} data-testid="progress-save">
          {t("savedWork>downloadBackup")}
        </Button>
        <Button onClick={() => file.current?.click()} data-testid="progress-load">
          {t("savedWork>restoreBackup")}
        </Button>
      </ButtonRow>
      {!isEmbedded && (
        <ButtonRow>
          <HandIn />
        </ButtonRow>
      )}
      {unreadable.length > 0 && <p>{t("savedWork>unreadableProgress")}</p>}
      {unreadable.map((text) => (
        <Button
          key={text}
          className="-ml-2 justify-self-start"
          onClick={() => downloadText("orrery-progress-original.json", text, "application/json")}
          data-testid="progress-original"
        >
          {t("savedWork>downloadProgress")}
        </Button>
      ))}
      <FileInput
        ref={file}
        accept="application/json,.json"
        aria-label={t("savedWork>restoreBackup")}
        data-testid="progress-file"
        onFiles={([chosen]) => readText(chosen).then(restoreBackup)}
      />
    </section>
  )
}

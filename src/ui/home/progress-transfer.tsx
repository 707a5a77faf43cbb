import { useRef, useState } from "react"
import { readText } from "../../core/base/decode-text.ts"
import { downloadText } from "../platform/download.ts"
import { isEmbedded } from "../state/is-embedded.ts"
import { useText } from "../text.ts"
import { exportProgress, importProgress } from "../lesson/progress-file.ts"
import { HandIn } from "./hand-in.tsx"
import { unreadableProgress } from "../course/progress.ts"
import { FileInput } from "../widgets/file-input.tsx"
import { Button, ButtonRow } from "../widgets/button.tsx"

/** Exports progress to a file, and imports it. */
export function ProgressTransfer() {
  const t = useText()
  const file = useRef<HTMLInputElement>(null)
  const [message, setMessage] = useState("")
  const [unreadable] = useState(unreadableProgress)
  const load = async (content: string): Promise<void> => setMessage(await importProgress(content))
  return (
    <section className="grid gap-1.5 text-small text-muted">
      <h2 className="text-body font-semibold text-text">{t("course>yourProgress")}</h2>
      <output>{message === "" ? t("lesson>keep>title") : message}</output>
      <ButtonRow>
        <Button className="-ml-2" onClick={() => void exportProgress()} data-testid="progress-save">
          {t("lesson>keep>save")}
        </Button>
        <Button onClick={() => file.current?.click()} data-testid="progress-load">
          {t("lesson>keep>load")}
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
        aria-label={t("lesson>keep>load")}
        data-testid="progress-file"
        onFiles={([chosen]) => readText(chosen).then(load)}
      />
    </section>
  )
}

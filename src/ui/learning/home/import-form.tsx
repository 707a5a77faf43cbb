import { FileArchive, FolderOpen } from "lucide-react"
import { useRef, useState } from "react"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { useText } from "../../widgets/text.ts"
import { statedLimits } from "../course/sources.ts"
import { FileInput } from "../../widgets/file-input.tsx"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { navigate } from "../../navigation/navigate.ts"

/** The form is unmounted while a URL loads. Keeping the text lets the user correct a typo. */
let lastUrl = ""

function submit(url: string): void {
  lastUrl = url
  void navigate({ type: "import", from: url })
}

/** Opens lessons and scenarios from files, a folder or a URL. */
export function ImportForm() {
  const t = useText()
  const files = useRef<HTMLInputElement>(null)
  const folder = useRef<HTMLInputElement>(null)
  const [url, setUrl] = useState(lastUrl)
  return (
    <section className="grid gap-1.5 text-small">
      <h2 className="text-body font-semibold">{t("course>own>title")}</h2>
      <ButtonRow>
        <Button
          icon={FileArchive}
          className="-ml-2"
          title={t("scenario>openHint")}
          onClick={() => files.current?.click()}
          data-testid="open-scenario"
        >
          {t("course>own>files")}
        </Button>
        <Button icon={FolderOpen} onClick={() => folder.current?.click()}>
          {t("course>own>folder")}
        </Button>
      </ButtonRow>
      <FileInput
        ref={files}
        multiple
        aria-label={t("course>own>files")}
        onFiles={openFiles}
        data-testid="scenario-file"
      />
      <FileInput
        ref={folder}
        isFolder
        aria-label={t("course>own>folder")}
        onFiles={openFiles}
        data-testid="course-folder"
      />
      {!isEmbedded && (
        <form
          className="flex gap-1"
          onSubmit={(event) => {
            event.preventDefault()
            submit(url)
          }}
        >
          <input
            type="url"
            required
            value={url}
            onChange={({ currentTarget }) => setUrl(currentTarget.value)}
            aria-label={t("course>own>url")}
            placeholder={t("course>own>url")}
            className="min-w-0 flex-1 rounded-card border border-line-strong bg-canvas px-2 py-1"
            data-testid="course-url"
          />
          <Button type="submit">{t("course>own>open")}</Button>
        </form>
      )}
      <p className="text-muted">{t("course>own>limits", statedLimits)}</p>
    </section>
  )
}

const openFiles = (files: readonly File[]): void => void navigate({ type: "import", from: files })

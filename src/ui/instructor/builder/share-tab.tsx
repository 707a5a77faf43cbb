import { Check, Download, Link, TriangleAlert } from "lucide-react"
import { useMemo, useState, type ReactNode } from "react"
import { linkDataMax } from "../../learning/scenario/scenario-link-data.ts"
import { copyText } from "../../platform/clipboard.ts"
import { downloadBlob, downloadText } from "../../platform/download.ts"
import { t } from "./builder-text.ts"
import { isGood, useCheck } from "./check-store.ts"
import { obstacleOf, type Model, type ModelProps } from "./model.ts"
import { NameField, Section } from "./parts.tsx"
import { studentLink } from "./runs.ts"
import { draftName, filesOfDraft, zipOfDraft } from "./sources.ts"
import { editFile } from "./spec.ts"
import { openTab, showNotice } from "./view-store.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { ExtraTimeLink } from "../../learning/course/extra-time-link.tsx"
import { isTimed } from "../../learning/scenario/time-factor.ts"

export function ShareTab({ model }: ModelProps): ReactNode {
  const { draft, valid } = model
  const check = useCheck(model)
  const name = draftName(draft)
  const [scenario, second] = Object.keys(filesOfDraft(draft))
  const command = `orrery scenario run ${name}/${scenario}`
  return (
    <>
      {valid && !isGood(check) && (
        <p className="flex items-center gap-2 rounded-card border border-not-ready px-2.5 py-1">
          <TriangleAlert size={16} aria-hidden="true" className="shrink-0 text-not-ready" />
          {t("share>unchecked")}
          <Button className="text-accent!" onClick={() => openTab("check")}>
            {t("share>checkNow")}
          </Button>
        </p>
      )}
      <Section title={t("share>link")} about={t("share>linkAbout")}>
        {valid ? (
          <ForStudents valid={valid} isPending={model.isPending} />
        ) : (
          !model.isPending && <p>{t(obstacleOf(model))}</p>
        )}
      </Section>
      <Section title={t("share>files")} about={t("share>filesAbout")}>
        <div className="flex items-start gap-2">
          <NameField
            className="w-96"
            label={t("share>name")}
            value={name}
            taken={[]}
            onChange={(value) => editFile("scenario", [[["metadata", "name"], value]])}
          />
          <Button
            icon={Download}
            variant="primary"
            className="mt-5 shrink-0"
            onClick={() => downloadBlob(`${name}.zip`, new Blob([zipOfDraft(draft)], { type: "application/zip" }))}
          >
            {t("share>zip")}
          </Button>
        </div>
        <pre translate="no" className="rounded-card bg-surface px-2.5 py-2 whitespace-pre-wrap">
          {`unzip ${name}.zip\n${command}${draft.solution.trim() === "" ? "" : ` \\\n  --with ${name}/${second}`}`}
        </pre>
      </Section>
    </>
  )
}

/** The longest message of some chat programs. */
const chatCharactersMax = 2_000

function ForStudents({
  valid,
  isPending,
}: {
  readonly valid: NonNullable<Model["valid"]>
  readonly isPending: boolean
}): ReactNode {
  const link = useMemo(() => studentLink(valid), [valid])
  const [copied, setCopied] = useState<string>()
  const copy = (text: string): void =>
    void copyText(text).then(
      () => setCopied(text),
      () => showNotice(t("share>copyFailed")),
    )
  const notes = [
    "exam" in valid.scenario.script && t("share>examAbout"),
    t("share>readable"),
    link === undefined
      ? t("share>tooLong", { limit: linkDataMax })
      : link.length > chatCharactersMax && t("share>long", { length: link.length }),
  ]
  return (
    <>
      {link !== undefined && (
        <input
          readOnly
          aria-label={t("share>link")}
          value={link}
          onFocus={({ currentTarget }) => currentTarget.select()}
          className="h-7 rounded-card border border-line-strong bg-surface px-2 font-mono text-small"
        />
      )}
      <ButtonRow>
        {link !== undefined && (
          <Button variant="primary" disabled={isPending} onClick={() => copy(link)}>
            {copied === link ? <Check size={13} aria-hidden="true" /> : <Link size={13} aria-hidden="true" />}
            <span aria-live="polite">{t(copied === link ? "share>copied" : "share>copy")}</span>
          </Button>
        )}
        <Button
          icon={Download}
          disabled={isPending}
          onClick={() => downloadText(`${valid.scenario.name}.yaml`, valid.studentText, "application/yaml")}
        >
          {t("share>studentFile")}
        </Button>
      </ButtonRow>
      <p className="text-small text-muted">{notes.filter(Boolean).join(" ")}</p>
      {link !== undefined && !isPending && isTimed(valid.scenario.script) && <ExtraTimeLink link={link} />}
    </>
  )
}

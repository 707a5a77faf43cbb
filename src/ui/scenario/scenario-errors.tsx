import { useText } from "../text.ts"
import type { ScenarioState } from "../course/scenario-store.ts"
import { edit } from "../controls/scenario.ts"
import { Button, ButtonRow } from "../widgets/button.tsx"

/** The errors in a scenario file, by line and field. */
export function ScenarioErrors({ file, text, problems }: NonNullable<ScenarioState["broken"]>) {
  const t = useText()
  return (
    <div role="alert" className="grid gap-2.5" data-testid="broken">
      <p className="font-medium">{t("scenario>broken", { file })}</p>
      <ul className="grid gap-2 text-small">
        {problems.map(({ line, path, message }) => (
          <li key={`${line} ${path} ${message}`} className="wrap-anywhere">
            <span className="block text-muted">{t("scenario>problem", { line })}</span>
            {path !== "" && <code translate="no">{path}</code>} {message}
          </li>
        ))}
      </ul>
      <ButtonRow>
        <Button variant="primary" onClick={() => edit(text)}>
          {t("scenario>fixInEditor")}
        </Button>
      </ButtonRow>
    </div>
  )
}

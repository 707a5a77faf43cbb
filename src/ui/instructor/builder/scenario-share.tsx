import { Download } from "lucide-react"
import { useEffect, useMemo, useState, type ReactNode } from "react"
import type { DrillTitle } from "../../../teaching/lessons/contract.ts"
import type { DraftInspected } from "../../../worker/protocol/builder.ts"
import { inspectDraft } from "../../cluster/engine/connection.ts"
import { ExtraTimeLink } from "../../learning/course/extra-time-link.tsx"
import { bundleOf } from "../../learning/course/library.ts"
import { siteLink } from "../../learning/course/page-link.ts"
import { isTimed } from "../../learning/scenario/time-factor.ts"
import { SecretsOfFiles } from "../../learning/share/authors-secrets.tsx"
import { SharePanel, ShareWarning } from "../../learning/share/share-panel.tsx"
import { shareText } from "../../learning/share/share-text.ts"
import { linkDataMax, scenarioLink } from "../../navigation/scenario-link-data.ts"
import { downloadText } from "../../platform/download.ts"
import { grouped } from "../../view-state/speed.ts"
import { Button } from "../../widgets/button.tsx"
import { t } from "./builder-text.ts"

/** Shares the students' copy of a scenario that is not on the site. */
export function ScenarioShare({ scenario, studentText }: NonNullable<DraftInspected["valid"]>): ReactNode {
  const link = useMemo(() => scenarioLink(studentText), [studentText])
  const isExam = "exam" in scenario.script
  return (
    <>
      <p className="text-muted">{t("share>linkAbout")}</p>
      <SecretsOfFiles text={studentText} />
      <SharePanel
        link={link ?? { refused: shareText("tooLarge", { max: grouped(linkDataMax) }) }}
        isExam={isExam}
        notes={[isExam && t("share>examAbout"), t("share>readable")]}
      >
        <Button
          icon={Download}
          variant="secondary"
          onClick={() => downloadText(`${scenario.name}.yaml`, studentText, "application/yaml")}
        >
          {t("share>studentFile")}
        </Button>
      </SharePanel>
      {link !== undefined && isTimed(scenario.script) && <ExtraTimeLink link={siteLink(link)} />}
    </>
  )
}

/** The same for one that came in a link or in local files. */
export function ImportedScenarioShare({ drill: { path, file } }: { readonly drill: DrillTitle }): ReactNode {
  const [inspected, setInspected] = useState<Pick<DraftInspected, "valid">>()
  useEffect(() => {
    void bundleOf(path)
      .then((manifests = {}) => inspectDraft({ scenario: manifests[file] ?? "", solution: "", manifests }))
      .then((answer) => setInspected(answer ?? {}))
  }, [path, file])
  if (!inspected) return null
  return inspected.valid ? (
    <ScenarioShare {...inspected.valid} />
  ) : (
    <ShareWarning testId="share-refused">{shareText("invalidScenario")}</ShareWarning>
  )
}

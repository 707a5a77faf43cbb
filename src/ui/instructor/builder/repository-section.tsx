import type { ReactNode } from "react"
import { text } from "../../../core/base/json-path.ts"
import { TextField } from "../../widgets/form-fields.tsx"
import { t } from "./builder-text.ts"
import { repositoriesOf } from "./incident-additions.ts"
import type { ModelProps } from "./model.ts"
import { AddButton, Section } from "./parts.tsx"
import { moveManifestsToGit } from "./sources.ts"
import { editSpec, listOf, objectOf } from "./spec.ts"

export function RepositorySection({ model: { spec } }: ModelProps): ReactNode {
  const repositories = repositoriesOf(spec)
  const isEmpty = repositories.length === 0
  const add = (
    <AddButton disabled={listOf(spec["manifests"]).length === 0} onClick={moveManifestsToGit}>
      {t("repository>add")}
    </AddButton>
  )
  return (
    <Section
      title={t("repository>title")}
      about={t(isEmpty ? "repository>about" : "repository>next")}
      controls={isEmpty && add}
    >
      {repositories.flatMap(({ name, files }, i) =>
        Object.entries(objectOf(files)).map(([path, contents]) => (
          <details key={`${i} ${path}`} className="rounded-card bg-surface px-2.5 py-1">
            <summary className="cursor-pointer text-small leading-6">
              <span className="font-mono">{path}</span>{" "}
              <span className="text-muted">{t("repository>within", { name: text(name) })}</span>
            </summary>
            <TextField
              label={t("repository>contents", { path })}
              isCode
              rows={12}
              value={text(contents)}
              onChange={(value) => editSpec([["cluster", "repositories", i, "files", path], value])}
            />
          </details>
        )),
      )}
    </Section>
  )
}

// What the name of a variable, flag or key says about its value.
import { memoised } from "../../base/memo.ts"

/** "spring.redis.hostName" becomes "spring redis host name". */
const wordsOf = memoised((name) =>
  name
    .replaceAll(/([a-z\d])([A-Z])/g, "$1 $2")
    .toLowerCase()
    .replaceAll(/[^a-z\d]+/g, " ")
    .trim(),
)

const says =
  (pattern: RegExp) =>
  (name: string): boolean =>
    pattern.test(wordsOf(name))

/** An address to listen on, the program's own address as others see it, or a list of who may call it. */
export const isNotForCalling = says(
  /\b(listen(ers?)?|bind|advertised?|announce|allow(ed)?|whitelist|trusted|origins?|cors|no proxy|redirects?|callbacks?|referers?|audiences?|public|ignored?|excluded?)\b|\b(external|root|site|canonical|virtual) (url|uri|host|address)$|\b(image|tag|version|password|passwd|attributes|labels?|description|expr|regex|schema|xmlns|href|header)$/,
)

/** Its value is a host even if it is a single word. */
export const namesHost = says(
  /(host ?(name)?s?|addr(ess)?(es)?|\b(servers?|endpoints?|urls?|uris?|brokers?|upstreams?|fqdn|calls|data source|(proxy|fastcgi|uwsgi|grpc) pass|contact ?points))( (\d+|read|write|ro|rw|primary|master|replica|internal|list))?$/,
)

/** Its value may well equal a Service's name without meaning that Service, as in POSTGRES_USER=postgres. */
export const namesSomethingElse = says(
  /(?<!\b(service|svc|server|dns) )name$|\b(otel|dd|apm|jaeger|trace|tracing) service( name)?$|\w (db|database)$|\b(user|login|pass|pwd|secret|token|key|id|namespace|ns|type|kind|driver|dialect|engine|vendor|provider|client|mode|role|component|env|environment|stage|profiles?|active|queue|topic|exchange|bucket|prefix|suffix|index|collection|table|group|realm|scheme|protocol|format|exporter|level|app|application|project|cluster|instance|job|container|title|text|message|path|dir)s?$/,
)

export const namesCredential = says(/\b(auth|credentials?|keys?|login|pass|secret|token|users?)$/)

export const namesPort = says(/(\b|^pg)port( (number|value|\d+|read|write|ro|rw))?$/)

/** What the names of a host and of its port have in common: "redis" for REDIS_HOST and REDIS_SERVICE_PORT. */
export const stemOf = (name: string): string =>
  wordsOf(name)
    .replaceAll(
      /(host ?(name)?s?|addr(ess)?(es)?|port( number| value)?|\b(servers?|services?|svc|name|endpoints?|urls?|uris?|data source))\b/g,
      "",
    )
    .replaceAll(" ", "")

export const namesTelemetry = says(
  /\b(otel\w*|otlp\w*|opentelemetry|telemetry|jaeger|zipkin|trac(ing|es?|er)|tempo|metrics?|prometheus|pushgateway|scrape|alertmanagers?|datasources|\w*statsd|datadog|dd agent|instana|apm|sentry|loki|fluent\w*|logstash|syslog|logging|logs|seq|exporters|receivers)\b/,
)

export const namesStore = says(
  /\b(db|database|datasource|data source|sql\w*|pg\w*|postgres\w*|mysql\w*|maria\w*|mongo\w*|redis|valkey|memcached?|cassandra|kafka|amqp|rabbit\w*|nats|mqtt|zookeeper|smtp)( (host ?(name)?s?|addr(ess)?|servers?|service))?$/,
)

export const namesWaiting = says(/\b(a?wait\w*|depends?|dependenc\w+)\b/)

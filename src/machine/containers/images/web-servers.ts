// Web servers other than nginx.
import { defineImage, official, ownedBy, type Description, type Starter } from "./description.ts"
import type { Image } from "./image.ts"
import { variantsWith } from "./releases.ts"
import { handledBy, ignoredOptions, serves, ignoringOptions, unreadConfiguration } from "./starters.ts"
import { apachePidFile } from "../programs/servers/needed-files.ts"
import { serverOptions } from "../../options/server.ts"

const htdocs = "/usr/local/apache2/htdocs"

const httpdNotice = (argv: readonly string[]): string =>
  serverOptions(
    argv.slice(1).filter((word, index) => !/^-D ?FOREGROUND/.test(`${word} ${argv[index + 2]}`)),
    {},
  ).notice

const startHttpd: Starter = (process) =>
  serves(process, [80], {
    root: htdocs,
    fileServer: "httpd",
    worker: { user: "www-data", group: "www-data" },
    needs: [apachePidFile("/usr/local/apache2/logs/httpd.pid")],
    access: "common",
    greeting: `${httpdNotice(process.argv)}AH00094: Command line: 'httpd -D FOREGROUND'\n`,
    farewell: "AH00491: caught SIGTERM, shutting down\n",
    taken:
      "(98)Address already in use: AH00072: make_sock: could not bind to address 0.0.0.0:80\nno listening sockets available, shutting down\nAH00015: Unable to open logs\n",
  })

const httpd: Description = {
  repository: official("httpd"),
  tags: { series: { "2.2": 34, "2.4": 66 }, variants: variantsWith() },
  sizeBytes: 58_000_000,
  system: "debian",
  workingDir: "/usr/local/apache2",
  cmd: ["httpd-foreground"],
  env: (version) => ({ HTTPD_VERSION: version }),
  owners: { "/usr/local/apache2/logs": ownedBy(0) },
  files: {
    [`${htdocs}/index.html`]: "<html><body><h1>It works!</h1></body></html>\n",
    "/usr/local/apache2/conf/httpd.conf": unreadConfiguration,
  },
  unread: { paths: ["/usr/local/apache2/conf"] },
  programs: { "httpd-foreground": startHttpd, httpd: startHttpd },
}

const descriptions: readonly Description[] = [
  httpd,
  { ...httpd, repository: "registry.k8s.io/e2e-test-images/httpd", tags: /^2\.4\.\d{2}-\d$/, system: "alpine" },
  {
    repository: official("tomcat"),
    tags: {
      series: { "7.0": 109, "8.0": 53, "8.5": 100, "9.0": 117, "10.0": 27, "10.1": 54, "11.0": 21 },
      variants: variantsWith("(jdk|jre)\\d{1,2}", "temurin|corretto|openjdk", "focal|jammy|noble"),
    },
    sizeBytes: 220_000_000,
    system: "ubuntu",
    owners: { "/usr/local/tomcat/webapps": ownedBy(0) },
    workingDir: "/usr/local/tomcat",
    cmd: ["catalina.sh", "run"],
    env: (version) => ({ TOMCAT_VERSION: version, CATALINA_HOME: "/usr/local/tomcat" }),
    tools: ["curl", "java", "wget"],
    unread: { paths: ["/usr/local/tomcat/conf"], variables: /^(JAVA|CATALINA)_OPTS$/ },
    programs: {
      // The image comes without applications, so every path is a 404.
      "catalina.sh": (process) =>
        serves(process, [8080], {
          root: "/usr/local/tomcat/webapps/ROOT",
          fileServer: "tomcat",
          termCode: 143,
          greeting:
            ignoredOptions(process) +
            'Orrery: running Java applications is not simulated\nINFO [main] org.apache.coyote.AbstractProtocol.start Starting ProtocolHandler ["http-nio-8080"]\n',
        }),
    },
  },
  {
    repository: official("haproxy"),
    tags: {
      series: { 1: 9, 2: 9, 3: 3 },
      anyPatch: true,
      aliases: { lts: "3.2" },
      variants: variantsWith(),
    },
    sizeBytes: 45_000_000,
    system: "debian",
    accounts: { haproxy: 99 },
    user: "haproxy",
    entrypoint: ["docker-entrypoint.sh"],
    cmd: ["haproxy", "-f", "/usr/local/etc/haproxy/haproxy.cfg"],
    programs: { haproxy: handledBy("haproxy") },
  },
  {
    repository: official("wordpress"),
    tags: {
      series: { 4: 9, 5: 9, 6: 9 },
      anyPatch: true,
      variants: variantsWith("apache", "fpm", "php[578]\\.\\d"),
    },
    sizeBytes: 250_000_000,
    system: "debian",
    owners: { "/var/www/html": ownedBy(33, 0o1777), "/var/run/apache2": ownedBy(33, 0o1777) },
    volumes: ["/var/www/html"],
    unread: {
      paths: ["/etc/apache2", "/usr/local/etc", "/var/www/html/wp-config.php"],
      variables: /^(WORDPRESS_CONFIG_EXTRA|APACHE_RUN_\w+)$/,
    },
    workingDir: "/var/www/html",
    entrypoint: ["docker-entrypoint.sh"],
    cmd: ["apache2-foreground"],
    env: (version) => ({ WORDPRESS_VERSION: version }),
    commandByVariant: { fpm: ["php-fpm"] },
    tools: ["bash", "curl", "php"],
    programs: {
      "apache2-foreground": ignoringOptions(handledBy("wordpress")),
      "php-fpm": (process) =>
        serves(process, [9000], { greeting: `${ignoredOptions(process)}Orrery: running PHP is not simulated\n` }),
    },
  },
  {
    repository: "registry.k8s.io/echoserver",
    tags: /^1\.(\d|10)$/,
    sizeBytes: 46_000_000,
    system: "ubuntu",
    cmd: ["/usr/local/bin/run.sh"],
    programs: { "run.sh": ignoringOptions(handledBy("echoserver")) },
  },
  ...["docker.io/traefik/whoami", "docker.io/containous/whoami"].map((repository): Description => ({
    repository,
    tags: /^(latest|v1(\.\d{1,2}(\.\d)?)?)$/,
    sizeBytes: 2_900_000,
    entrypoint: ["/whoami"],
    programs: { whoami: handledBy("whoami") },
  })),
]

export const webServers: readonly Image[] = descriptions.map(defineImage)

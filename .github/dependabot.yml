version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /docs/examples/*]
    schedule:
      interval: weekly
    groups:
      libraries:
        update-types: [minor, patch]
    ignore:
      - dependency-name: io.quorate:*
      # Later versions of these two do not run on JDK 17.
      - dependency-name: com.google.errorprone:error_prone_core
      - dependency-name: com.google.googlejavaformat:google-java-format
  - package-ecosystem: npm
    directories: [/typescript, /docs/site]
    schedule:
      interval: monthly
  - package-ecosystem: docker
    directory: /
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly

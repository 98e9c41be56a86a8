# shellcheck shell=bash
# shellcheck disable=SC2034  # the page and guides.sh use the variables

before_provisioning() {
  printf 'provider_installation {\n  filesystem_mirror { path = "%s" }\n}\n' "$PWD/mirror" >~/.tofurc
  mkdir -p mirror/registry.opentofu.org/hashicorp
  cp -rs "$(dirname "$(type -P tofu)")/../plugins/registry.terraform.io/hashicorp/aws" mirror/registry.opentofu.org/hashicorp
  export TF_CLI_CONFIG_FILE=~/.tofurc ANSIBLE_GATHERING=explicit LC_ALL=C.UTF-8
  serve "kittenfs serve --plain-http"
}

before_provisioning_ansible() { expect "no bucket logs" "! kittenfs bucket info logs 2>&1"; }

before_provisioning_end() { expect changed=0 "ansible-playbook -e ansible_python_interpreter=/usr/bin/python3 bucket.yaml"; }

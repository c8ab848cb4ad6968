# Debian packages: signet-agent, signet-coordinator and signet. `./dev cross ARCH`
# makes them; here is what they add to SignetInstall.cmake. Dependencies come from what the programs are linked against.
include(GNUInstallDirs)

set(SIGNET_MAINTAINER "Signet developers <signet@example.org>" CACHE STRING
    "Who answers for packages that are made here; a name and an address")
string(TIMESTAMP SIGNET_PACKAGE_DATE "%a, %d %b %Y %H:%M:%S +0000" UTC)  # heeds SOURCE_DATE_EPOCH
add_custom_target(signet_packages)  # all that the packages and the archive hold
add_dependencies(signet_packages signet_installed signet_launcher)

# The notices of the libraries whose code is in the programs, from Debian's packages of them.
set(signet_notices ${signet_packages_dir}/NOTICE)
if(SIGNET_BUNDLED)
  set(notices "Signet's programs contain code of the following libraries.\n")
  foreach(package cppzmq-dev libcli11-dev libeigen3-dev libflatbuffers-dev libfmt-dev libjpeg-dev libpng-dev libprotozero-dev
                  libspdlog-dev libtomlplusplus-dev libutf8proc-dev libxxhash-dev nlohmann-json3-dev)
    set(copyright ${CMAKE_SYSROOT}/usr/share/doc/${package}/copyright)
    if(NOT EXISTS ${copyright})
      message(FATAL_ERROR "Packages need the notice ${copyright}. To build only the programs, pass -DSIGNET_BUNDLED=OFF.")
    endif()
    file(READ ${copyright} notice)
    string(APPEND notices "\n======== ${package} ========\n\n${notice}")
  endforeach()
  file(CONFIGURE OUTPUT ${signet_notices} CONTENT "@notices@" @ONLY)
endif()

# Common to all packages: copyright, notices and changelog.
function(signet_package component package)
  configure_file(${PROJECT_SOURCE_DIR}/cmake/packages/changelog.in ${signet_packages_dir}/changelog @ONLY)
  signet_install_gz(${component} changelog share/doc/${package} ${signet_packages_dir}/changelog)
  if(SIGNET_BUNDLED)
    signet_install_gz(${component} NOTICE share/doc/${package} ${signet_notices})
  endif()
  install(FILES ${PROJECT_SOURCE_DIR}/cmake/packages/copyright DESTINATION share/doc/${package}
          COMPONENT ${component})
  set(overrides "")
  if(component STREQUAL "agent")
    set(overrides "# signet.py is for trainers of the user's own: a board without one needs no Python.\nsignet-agent: python-package-missing-depends-on-python")
  endif()
  configure_file(${PROJECT_SOURCE_DIR}/cmake/packages/lintian-overrides.in
                 ${signet_packages_dir}/${component}/lintian-overrides @ONLY)
  install(FILES ${signet_packages_dir}/${component}/lintian-overrides DESTINATION share/lintian/overrides
          RENAME ${package} COMPONENT ${component} EXCLUDE_FROM_ALL)
endfunction()

# Services also have maintainer scripts. More units of the package follow.
function(signet_service_package component PACKAGE)
  string(JOIN " " units ${PACKAGE}.service ${ARGN})
  signet_package(${component} ${PACKAGE})
  # Not a file in /etc: each board has its own configuration there, and dpkg would ask about it at upgrades.
  # postinst copies the default one where there is none yet. The folder is the package's, as it was when the file was.
  install(DIRECTORY DESTINATION /etc/signet COMPONENT ${component} EXCLUDE_FROM_ALL)
  set(control ${signet_packages_dir}/${component})
  foreach(script preinst postinst prerm postrm)
    configure_file(${PROJECT_SOURCE_DIR}/cmake/packages/${script}.in ${control}/${script} @ONLY
                   FILE_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE
                                    WORLD_READ WORLD_EXECUTE)
  endforeach()
  string(TOUPPER ${component} COMPONENT)
  set(CPACK_DEBIAN_${COMPONENT}_PACKAGE_CONTROL_EXTRA
      "${control}/preinst;${control}/postinst;${control}/prerm;${control}/postrm"
      PARENT_SCOPE)
endfunction()

signet_service_package(agent signet-agent signet-trainer.service signet-join.service)
signet_service_package(coordinator signet-coordinator signet-serve.service)
signet_package(cli signet)

# For `signet upgrade`. `./dev cross` writes the owner's public key to signet.asc; published packages have none.
set(signet_agent_deploy ${PROJECT_SOURCE_DIR}/agent/deploy)
install(PROGRAMS ${signet_agent_deploy}/signet-upgrade DESTINATION libexec COMPONENT agent EXCLUDE_FROM_ALL)
install(FILES ${signet_agent_deploy}/signet-upgrade.path ${signet_agent_deploy}/signet-upgrade.service
        DESTINATION lib/systemd/system COMPONENT agent EXCLUDE_FROM_ALL)
install(FILES ${signet_agent_deploy}/signet-rollback.service DESTINATION share/signet-agent COMPONENT agent EXCLUDE_FROM_ALL)
install(FILES ${PROJECT_BINARY_DIR}/signet.asc DESTINATION share/keyrings COMPONENT agent EXCLUDE_FROM_ALL OPTIONAL)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME signet)
set(CPACK_PACKAGE_VERSION ${SIGNET_VERSION})
set(CPACK_PACKAGE_CONTACT "${SIGNET_MAINTAINER}")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_OUTPUT_FILE_PREFIX ${PROJECT_BINARY_DIR}/packages/deb)
set(CPACK_STRIP_FILES ON)
set(CPACK_COMPONENTS_ALL agent coordinator cli)
set(CPACK_COMPONENTS_GROUPING IGNORE)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
set(CPACK_DEBIAN_PACKAGE_SECTION science)
set(CPACK_DEBIAN_PACKAGE_PRIORITY optional)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
if(SIGNET_ARCH)
  set(CPACK_DEBIAN_PACKAGE_ARCHITECTURE ${SIGNET_ARCH})
endif()

set(signet_about "Signet trains one model on many small computers. Agents send the signs of their\ngradients, one bit per parameter, and a coordinator takes the majority.")
set(CPACK_DEBIAN_AGENT_PACKAGE_NAME signet-agent)
set(CPACK_DEBIAN_AGENT_DESCRIPTION "federated training by sign votes: the learner on a board\n${signet_about}\n.\nThis is the service for each board: it trains on data that never leave it.")
set(CPACK_DEBIAN_COORDINATOR_PACKAGE_NAME signet-coordinator)
set(CPACK_DEBIAN_COORDINATOR_DESCRIPTION "federated training by sign votes: the coordinator\n${signet_about}\n.\nThis is the service that counts the votes, one for each fleet.")
set(CPACK_DEBIAN_CLI_PACKAGE_NAME signet)
set(CPACK_DEBIAN_CLI_DESCRIPTION "federated training by sign votes: the operator's command\n${signet_about}\n.\nThis is the command line: it asks a running coordinator, and simulates fleets.")
set(signet_sysusers "systemd | systemd-standalone-sysusers")
set(CPACK_DEBIAN_AGENT_PACKAGE_DEPENDS "${signet_sysusers}")
set(CPACK_DEBIAN_COORDINATOR_PACKAGE_DEPENDS "${signet_sysusers}")
set(CPACK_DEBIAN_COORDINATOR_PACKAGE_BREAKS "signet (<< 0.8)")  # The retraining unit passes --overdue-after.
# Weather downloads may use old names of time zones, which Debian 13 has moved out of tzdata.
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "tzdata, tzdata-legacy")
set(CPACK_DEBIAN_AGENT_PACKAGE_SUGGESTS "libnss-mdns, avahi-daemon, avahi-utils, python3-numpy, python3-torch")
set(CPACK_DEBIAN_COORDINATOR_PACKAGE_SUGGESTS "signet, avahi-daemon, ca-certificates")
include(CPack)
